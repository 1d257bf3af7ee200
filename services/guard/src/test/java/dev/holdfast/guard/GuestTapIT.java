package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.Networks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The interfaces of virtual machines, on a bridge in a network namespace. */
@Tag("long")
class GuestTapIT {

    private static final String BRIDGE = "br7";
    private static final long USER = 60_999;

    private Networks networks;
    private Machine machine;

    @BeforeEach
    void makeBridge() throws IOException {
        Optional<String> missing = Networks.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> "interfaces of virtual machines are not tested: " + missing.orElse(""));
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/qemu-system-x86_64")),
                "QEMU is not installed; infra/ci/prepare installs it (apt-get install qemu-system-x86)");
        networks = new Networks(List.of("one"));
        networks.run("one", "ip", "link", "add", BRIDGE, "type", "bridge");
        machine = new Machine(networks.on("one"));
    }

    @AfterEach
    void cleanUp() throws Exception {
        if (machine != null) {
            machine.close();
            networks.close();
        }
    }

    @Test
    void aMachineHasItsInterfaceWhileItRunsAndTheNextGuardRemovesWhatIsLeft() throws Exception {
        Process guard = machine.startGuard();
        Process services = machine.startServices();
        Incarnation incarnation = machine.awaitArmed();
        GuardClient client = machine.connect();

        assertThat(client.start(order(incarnation, "no-bridge")).refusal()).contains(Refusal.NO_ADDRESS);
        machine.await("the failed start to be over", () -> client.list().orThrow().isEmpty());
        assertThat(client.start(order(incarnation, BRIDGE)).isGiven()).isTrue();
        assertThat(onBridge()).contains(tap(BRIDGE).name()).contains("UP");
        assertThat(opens(USER + 1)).as("another user gets the interface").isFalse();
        assertThat(opens(USER)).as("its own user gets the interface").isTrue();

        assertThat(client.stop("shop", 1, Duration.ZERO).isGiven()).isTrue();
        assertThat(onBridge()).isEmpty();

        assertThat(client.start(order(incarnation, BRIDGE)).isGiven()).isTrue();
        Machine.signal(Machine.identity(guard), NativeCalls.SIGKILL);
        Machine.signal(Machine.identity(services), NativeCalls.SIGKILL);
        machine.awaitNoneMarked();
        machine.startGuardAgain();
        machine.await("the interface to be removed", () -> onBridge().isEmpty());
    }

    /** Whoever speaks with the node through the bridge would lose it until ARP finds it again. */
    @Test
    void theBridgeKeepsItsHardwareAddressAndItsMtu() throws Exception {
        String address = "f2:00:00:00:00:01";
        networks.run("one", "ip", "link", "add", "card", "address", address, "mtu", "9000", "type", "veth", "peer", "name", "far");
        networks.run("one", "ip", "link", "set", "card", "master", BRIDGE, "up");

        machine.startGuard();
        machine.startServices();

        assertThat(machine.connect().start(order(machine.awaitArmed(), BRIDGE)).isGiven()).isTrue();

        assertThat(onBridge()).contains(tap(BRIDGE).name());
        assertThat(networks.run("one", "ip", "-o", "link", "show", BRIDGE)).contains(address, "mtu 9000");
        assertThat(networks.run("one", "ip", "-o", "link", "show", tap(BRIDGE).name())).contains("mtu 9000");
    }

    /**
     * QEMU fails without its interface, and otherwise ends well when its monitor is told to. udev lets everybody
     * open the device; where none runs, this does, for itself alone.
     */
    private boolean opens(long user) throws IOException {
        return networks.run("one", "unshare", "--mount", "sh", "-c", "mount -t tmpfs none /dev/net "
                + "&& mknod -m 666 /dev/net/tun c 10 200; echo quit | setpriv --reuid $0 --clear-groups -- qemu-system-x86_64 -M none "
                + "-nodefaults -display none -monitor stdio -netdev tap,id=n,ifname=$1,script=no,downscript=no; echo status $?",
                Long.toString(user), tap(BRIDGE).name()).strip().endsWith("status 0");
    }

    private String onBridge() throws IOException {
        return networks.run("one", "ip", "-o", "link", "show", "master", BRIDGE);
    }

    private Tap tap(String bridge) {
        return new Tap(Tap.name(machine.id(), "shop", 0), bridge, USER, Tap.NO_VLAN);
    }

    private StartOrder order(Incarnation incarnation, String bridge) {
        return new StartOrder("shop", 1, incarnation, List.of("/bin/sh", "-c", "exec sleep $1", "guest", machine.mark()),
                Map.of(), machine.run(), machine.logs().resolve("shop.log"), null).with(List.of(tap(bridge)));
    }
}
