package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An emulated machine whose disk has no size in its specification, and no system to boot. */
@Tag("release")
@Order(24)
class DiskGrowthIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long MIB = 1 << 20;

    private TestCluster cluster;

    @Test
    void itsDiskGrowsWhileItRunsAndAtAStartAndARenameKeepsItsMacAddress() throws Exception {
        try (TestCluster shared = TestCluster.withoutGuests("box")) {
            cluster = shared;
            Path file = Files.writeString(cluster.folder().resolve("box.yaml"), """
                    name: box
                    machine:
                      memory: 64MiB
                      cpu: max
                      accelerator: emulated
                      firmware: bios
                      disks: [{file: system.raw, size: 16MiB}]
                      network: [{forward: {8080: 80}}]
                    port: 8080
                    probe: {kind: command, command: ["true"], interval: 1s}
                    replication: {interval: 2s}
                    stopGrace: 1s
                    """);
            cluster.holdfast(0, "guest", "add", file.toString());
            String first = cluster.owner();
            cluster.awaitReplicated();
            long epoch = cluster.epoch();
            cluster.holdfast(0, "guest", "set", "box", "machine.disks.0.size=");

            assertThat(cluster.holdfast(1, "guest", "set", "box", "machine.disks.0.size=8MiB"))
                    .contains("less than the 16MiB");
            assertThat(cluster.holdfast(0, "guest", "set", "box", "machine.disks.0.size=48MiB"))
                    .contains("has 48MiB now")
                    .doesNotContain("next start");
            assertThat(disk(first)).hasSize(48 * MIB);
            assertThat(cluster.epoch()).isEqualTo(epoch);

            cluster.holdfast(0, "replicate", "now", "box");
            cluster.holdfast(0, "guest", "set", "box", "machine.disks.0.size=");
            cluster.holdfast(0, "guest", "switchover", "box");
            cluster.awaitAnsweringElsewhere(first);
            String second = cluster.owner();
            assertThat(disk(second)).hasSize(48 * MIB);
            assertThat(cluster.holdfast(0, "events", "--all")).contains("migrated live to " + second);

            String mac = mac(second);
            cluster.holdfast(0, "guest", "stop", "box");
            cluster.await(
                    "it stops",
                    PATIENCE,
                    () -> cluster.guest()
                            .filter(guest -> guest.runners().isEmpty())
                            .isPresent());
            cluster.holdfast(0, "guest", "set", "box", "machine.disks.0.size=64MiB");
            cluster.holdfast(0, "guest", "rename", "box", "crate");
            cluster.holdfast(0, "guest", "start", "crate");
            cluster.await(
                    "it runs",
                    PATIENCE,
                    () -> cluster.state()
                            .filter(state -> state.guests().get("crate").disks().get("system.raw") == 64 * MIB)
                            .isPresent());
            assertThat(mac(second)).isEqualTo(mac);
            cluster.proveSafety();
        }
    }

    private Path disk(String node) {
        return cluster.processes().folder().node(node).volumes().resolve("box/live/system.raw");
    }

    private String mac(String node) throws IOException {
        long qemu = cluster.guestProcesses(node).getFirst().pid();
        String command = Files.readString(Path.of("/proc/" + qemu + "/cmdline"));
        assertThat(command).contains("mac=");
        return command.substring(command.indexOf("mac="), command.indexOf("mac=") + 21);
    }
}
