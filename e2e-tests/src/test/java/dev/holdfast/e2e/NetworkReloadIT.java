package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.network.BridgedTaps;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.network.TapKeeper;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each way in which Debian 13 and Proxmox reload a network, under the tap of a VM. FirstVmIT does one under a whole cluster. */
@NullMarked
@Tag("release")
@NeedsMachines
class NetworkReloadIT {
    private static final String IS_ON_BRIDGE = "ip -o link show hf0 | grep ',UP.* master br0 '";
    private static final String INTERFACES = """
            auto br0
            iface br0 inet manual
                bridge_ports eth1
            """;
    /** Debian 13's package fails without that folder. */
    private static final String INSTALL_IFUPDOWN2 = """
            dpkg --force-conflicts -r ifupdown && dpkg --force-confold -i ifupdown2_*.deb &&
            mkdir -p /etc/iproute2/rt_tables.d && systemctl daemon-reload""";

    private static final String NETWORKD = """
            rm /etc/network/interfaces.d/br0 && ip link delete br0 && cd /etc/systemd/network &&
            printf '[NetDev]\\nName=br0\\nKind=bridge\\n' > br0.netdev &&
            printf '[Match]\\nName=br0\\n[Network]\\nConfigureWithoutCarrier=yes\\n' > br0.network &&
            printf '[Match]\\nName=eth1\\n[Network]\\nBridge=br0\\n' > eth1.network &&
            systemctl start systemd-networkd""";

    /** Runs on the machine, in the place of its node. */
    static final class Keeper {
        private Keeper() {}

        public static void main(String[] none) throws IOException, InterruptedException {
            Tap tap = new Tap("hf0", "br0", 0, Tap.NO_VLAN);
            new BridgedTaps().add(tap);
            TapKeeper keeper = new TapKeeper(tap);
            while (true) {
                System.out.println(keeper.check());
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    @Test
    void theTapIsOnItsBridgeAfterEachAndStaysDownIfAPersonWantsThat() throws Exception {
        assumeTrue(SearchPath.here().has("mmdebstrap"), "infra/ci/prepare installs it");
        String root =
                Command.run(0, Path.of(".."), List.of("infra/ci/debian-13")).strip();
        try (LabMachines lab = new LabMachines(root, List.of())) {
            LabProcess keeper = startKeeper(lab);

            assertThat(reload(lab, keeper, "systemctl restart networking")).isTrue();
            assertThat(reload(lab, keeper, "ifdown br0 && sleep 4 && ifup br0")).isTrue();
            assertThat(keeper.output()).contains("the bridge br0 is missing");

            reload(lab, keeper, INSTALL_IFUPDOWN2);
            reload(lab, keeper, "ifreload -a");
            reload(lab, keeper, "systemctl restart networking");
            // What Proxmox builds into its ifupdown2.
            lab.run("a", "echo '    bridge-ports-condone-regex ^(tap|veth|fwpr)' >> /etc/network/interfaces.d/br0");
            assertThat(reload(lab, keeper, "ifreload -a")).isTrue();
            lab.run("a", "sed -i 's/fwpr/fwpr|hf/' /etc/network/interfaces.d/br0");
            assertThat(reload(lab, keeper, "ifreload -a"))
                    .as("with the manual's line")
                    .isFalse();

            assertThat(reload(lab, keeper, NETWORKD)).isTrue();
            reload(lab, keeper, "systemctl restart systemd-networkd");
            reload(lab, keeper, "networkctl reload && networkctl reconfigure br0 eth1");

            lab.run("a", "ip link set hf0 down");
            keeper.awaitOutput("(.*hf0 is down.*\\n){3}");
            assertThat(lab.succeeds("a", IS_ON_BRIDGE)).isFalse();
        }
    }

    private static LabProcess startKeeper(LabMachines lab) {
        String java = System.getProperty("java.home");
        Path repository = Path.of("..").toAbsolutePath().normalize();
        lab.mount("a", Path.of(java), java);
        lab.mount("a", repository, repository.toString());
        lab.on("a");
        lab.write("a", "/etc/network/interfaces.d/br0", INTERFACES);
        lab.run("a", "systemctl is-system-running --wait; ifup br0");
        LabProcess keeper = lab.start(
                "a",
                "%s/bin/java --enable-native-access=ALL-UNNAMED -cp '%s' '%s'"
                        .formatted(java, Distribution.TEST_CLASS_PATH, Keeper.class.getName()));
        keeper.awaitOutput("Connected");
        return keeper;
    }

    /** Returns whether the tap had to be put back. */
    private static boolean reload(LabMachines lab, LabProcess keeper, String command) {
        int before = keeper.output().length();
        lab.run("a", command);
        int after = keeper.output().length();
        assertThat(Waiting.until(
                        () -> keeper.output().substring(after).contains("Connected[]\nConnected[]"),
                        Duration.ofMinutes(1)))
                .as(keeper::output)
                .isTrue();
        lab.run("a", IS_ON_BRIDGE);
        boolean wasPutBack = keeper.output().substring(before).contains("PutBack");
        System.out.printf("measured: %s: %s%n", command, wasPutBack ? "put back" : "stayed");
        return wasPutBack;
    }
}
