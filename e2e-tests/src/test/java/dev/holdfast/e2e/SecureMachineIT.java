package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.event.GuestEvent.RunnerDischarged;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.SerialShell;
import dev.holdfast.storage.staging.StagedVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine with Secure Boot and a TPM is the same machine on every node, and is told when it went back in time. */
@Order(104)
@Tag("release")
class SecureMachineIT {
    private static final String GUEST = "office";
    private static final String SECRET = "the clinic's key";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** The last is what the firmware measured of Secure Boot: BitLocker seals its key to it. */
    private static final String IDENTITY =
            "cd /sys/class; cat dmi/id/product_uuid dmi/id/product_serial block/vda/serial" + " tpm/tpm0/pcr-sha256/7";

    private static final String FILE = """
            name: office
            machine:
              memory: 384MiB
              accelerator: emulated
              firmware: uefi
              secureBoot: true
              tpm: true
              agent: true
              disks: [{file: system.raw}]
              network: [{forward: {8080: 80}}]
            port: 8080
            probe: {kind: http, startWithin: 3m, timeout: 5s}
            replication: {interval: 5s}
            """;

    @Test
    void itUnsealsItsSecretAfterASwitchoverAndAFailover() throws Exception {
        Assumptions.assumeTrue(SearchPath.here().has("swtpm"), "swtpm is not installed; infra/ci/prepare installs it");
        String image = run("../infra/ci/vm-image", "--signed").lines().toList().getLast();
        try (TestCluster cluster = TestCluster.withoutGuests(GUEST)) {
            cluster.keepFromOthers();
            stage(cluster, image);
            String file = Files.writeString(cluster.folder().resolve("office.yaml"), FILE)
                    .toString();
            cluster.holdfast(0, "guest", "add", file);
            cluster.await("it answers", PATIENCE, () -> cluster.runner().isPresent());
            MachineSpec made = cluster.guest().orElseThrow().spec().machine();
            String generation = generationId(cluster);
            String identity;
            try (SerialShell shell = shell(cluster)) {
                identity = shell.run(IDENTITY);
                shell.seal(SECRET);
            }
            assertThat(identity)
                    .containsSubsequence(
                            made.uuid(), made.serial(), made.disks().getFirst().serial());
            assertThat(made.type()).startsWith("pc-q35-");

            cluster.holdfast(0, "guest", "add", file, "--replace");
            cluster.awaitReplicated();
            String first = cluster.owner();
            cluster.holdfast(0, "guest", "switchover", GUEST);
            expectElsewhere(cluster, first, identity);
            assertThat(cluster.events(RunnerDischarged.class))
                    .anyMatch(it -> it.summary().contains("it migrated live"));
            assertThat(generationId(cluster)).isEqualTo(generation);

            String second = cluster.owner();
            cluster.holdfast(0, "replicate", "now", GUEST);
            cluster.await(
                    "the migration's mirror has ended",
                    Duration.ofMinutes(1),
                    () -> cluster.guest()
                            .filter(guest -> guest.openMigration().isEmpty()
                                    && !guest.mirror().takesWrites())
                            .isPresent());
            cluster.kill(second);
            expectElsewhere(cluster, second, identity);
            assertThat(generationId(cluster)).isNotEqualTo(generation);
            assertThat(cluster.guest().orElseThrow().spec().machine()).isEqualTo(made);
            cluster.holdfast(0, "replay");
        }
    }

    /** On every node: the cluster says which one starts it. */
    private static void stage(TestCluster cluster, String image) throws IOException {
        ClusterFolder folder = cluster.processes().folder();
        run("chmod", "o+x", folder.root().toString());
        for (String node : cluster.machines().config().nodes()) {
            StagedVolume volume = StagedVolume.of(folder.node(node).volumes(), Optional.empty(), GUEST);
            run(
                    "cp",
                    "--sparse=always",
                    image,
                    volume.open().resolve("system.raw").toString());
            volume.complete();
        }
    }

    private static void expectElsewhere(TestCluster cluster, String than, String identity) throws Exception {
        cluster.await(
                "it answers elsewhere",
                PATIENCE,
                () -> cluster.runner().filter(node -> !node.equals(than)).isPresent());
        try (SerialShell shell = shell(cluster)) {
            assertThat(shell.run(IDENTITY)).isEqualTo(identity);
            assertThat(shell.unseal()).isEqualTo(SECRET);
        }
    }

    private static String generationId(TestCluster cluster) throws IOException {
        try (MonitorDialog monitor = new MonitorDialog(sockets(cluster).people(), PATIENCE)) {
            return monitor.ask("query-vm-generation-id", "{}").text("guid").orElseThrow();
        }
    }

    private static SerialShell shell(TestCluster cluster) throws IOException {
        return new SerialShell(sockets(cluster).serial(), PATIENCE);
    }

    private static MachineSockets sockets(TestCluster cluster) {
        return MachineSockets.of(
                cluster.processes().folder().node(cluster.owner()).run(), GUEST);
    }

    private static String run(String... command) throws IOException {
        Command.Result result =
                Command.of(command).within(Duration.ofMinutes(10)).run();
        assertThat(result.succeeded()).as(result.toString()).isTrue();
        return result.output();
    }
}
