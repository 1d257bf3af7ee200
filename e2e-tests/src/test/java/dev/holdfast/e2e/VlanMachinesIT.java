package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.network.BridgedTaps;
import dev.holdfast.host.process.Command;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.SerialShell;
import dev.holdfast.spec.GuestSpecFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machines on the bridges of two nodes, which a trunk joins. They run under KVM on the emulated host, whose kernel filters VLANs.
 * That is too slow for a cluster, so this kills and starts a machine as the nodes of a failover do.
 */
@Tag("release")
class VlanMachinesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final String NETWORK = """
            ip link add name trunk-a type veth peer name trunk-b
            for node in a b; do
              ip link add name br-$node up type bridge vlan_filtering 1
              ip link set dev trunk-$node master br-$node up
              bridge vlan add dev trunk-$node vid 100-200
            done""";

    @Test
    void aMachineReachesOnlyItsVlanOnEitherNode() throws IOException {
        String image = Command.of("../infra/ci/vm-image")
                .within(PATIENCE)
                .run()
                .output()
                .lines()
                .toList()
                .getLast();
        Command.Result result = Command.of(
                        "../infra/ci/emulated-host",
                        // With two processors, KVM can crash the emulated host. See docs/testing.md.
                        "--cpus",
                        "1",
                        "--",
                        "java",
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Distribution.TEST_CLASS_PATH,
                        getClass().getName(),
                        image)
                .withErrors()
                .within(PATIENCE)
                .run();

        assertThat(result.output().lines())
                .containsSubsequence("on a it reaches: 1", "on b it reaches: 1", "in the other VLAN it reaches: 2");
    }

    /** Runs on that host; the argument is the machines' disk. */
    public static void main(String[] image) throws Exception {
        assertThat(Command.of("sh", "-ec", NETWORK).run().succeeded()).isTrue();
        boot(image[0], 1, "a", 110);
        boot(image[0], 2, "a", 120);
        System.out.println("on a it reaches: " + reached(image[0], "a", 110));
        System.out.println("on b it reaches: " + reached(image[0], "b", 110));
        System.out.println("in the other VLAN it reaches: " + reached(image[0], "b", 120));
    }

    private static String reached(String image, String node, int vlan) throws Exception {
        Process machine = boot(image, 3, node, vlan);
        try (SerialShell shell = new SerialShell(sockets(3).serial(), PATIENCE)) {
            return shell.run("echo $(for n in 1 2; do ping -c 1 -W 5 10.9.0.$n > /dev/null && echo $n; done)");
        } finally {
            machine.destroyForcibly().waitFor();
        }
    }

    private static Process boot(String image, int number, String node, int vlan) throws Exception {
        GuestSpec spec = SpecText.accepted(GuestSpecFile.parse("guest", """
                name: m%d
                port: 80
                probe: {kind: agent}
                machine: {memory: 128MiB, vhost: true, agent: true, disks: [{file: system.raw}],
                  network: [{bridge: br-%s, vlan: %d}]}
                """.formatted(number, node, vlan)));
        Path volume = Files.createDirectories(Path.of("/run", spec.name()));
        Files.copy(Path.of(image), volume.resolve("system.raw"), StandardCopyOption.REPLACE_EXISTING);
        MachineProgram program = MachineProgram.of(spec, volume, null, sockets(number), node + vlan);
        new BridgedTaps().add(program.taps().getFirst());
        Process machine = new ProcessBuilder(program.command()).inheritIO().start();
        Waiting.until(() -> Files.exists(sockets(number).screen()) || !machine.isAlive(), PATIENCE);
        try (SerialShell shell = new SerialShell(sockets(number).serial(), PATIENCE)) {
            shell.await("ready");
            shell.run("ip address add 10.9.0." + number + "/24 dev eth0");
        }
        return machine;
    }

    private static MachineSockets sockets(int number) {
        return MachineSockets.of(Path.of("/run"), "m" + number);
    }
}
