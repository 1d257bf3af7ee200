package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.guest.DemoGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup and its proof on real clusters, for what {@link BackupIT} leaves out: machines, PostgreSQL, ZFS, access control. */
@Tag("release")
class BackupKindsIT {

    /** A proof leaves 512 MiB free. */
    @RegisterExtension
    static final TestPools POOLS = new TestPools(512L << 20);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    static {
        // Where the recipe of the machine's disk is.
        System.setProperty(
                "holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "vm"})
    void aGuestAsPeopleBringItIsProven(String kind) throws IOException {
        DemoGuest guest = DemoGuest.ofKind(kind).orElseThrow();
        Assumptions.assumeTrue(guest.missing().isEmpty(), () -> guest.missing().orElseThrow());
        try (TestCluster cluster = TestCluster.with(guest, INTERVAL)) {
            backUpAndProve(cluster);
        }
    }

    @Test
    void withAccessControlTheReportsAreSignedAndTaken() throws IOException {
        try (TestCluster cluster = TestCluster.secured("signed", INTERVAL)) {
            backUpAndProve(cluster);
            cluster.holdfast(0, "backup", "now", cluster.database());
        }
    }

    @Test
    void onZfsABackupIsProvenInThePoolAndOneOfTheStoppedGuestReplacesIt() throws IOException {
        try (TestCluster cluster =
                TestCluster.withDatabaseOnZfs("pooled", INTERVAL, POOLS.pools().dataset())) {
            Path letter =
                    cluster.processes().folder().node(cluster.owner()).volumes().resolve("pooled/live/letter");
            backUpAndProve(cluster);
            cluster.holdfast(0, "guest", "stop", "pooled");
            cluster.await(
                    "it is stopped",
                    Duration.ofMinutes(1),
                    () -> cluster.guest().orElseThrow().runners().isEmpty());
            Files.writeString(letter, "before");
            cluster.holdfast(0, "backup", "now", "pooled");
            cluster.holdfast(0, "guest", "start", "pooled");
            cluster.awaitAnswering();
            Files.writeString(letter, "after");

            cluster.holdfast(0, "backup", "restore", "pooled", "--replace", "--why", "test");

            assertThat(letter).hasContent("before");
            cluster.awaitReplicated();
            assertThat(TestPools.run("zfs", "list", "-H", "-o", "name"))
                    .anyMatch(name -> name.endsWith("aside-before-restore"))
                    .noneMatch(name -> name.contains("_proofs") || name.contains("backup:pooled"));
            cluster.proveSafety();
        }
    }

    private static void backUpAndProve(TestCluster cluster) throws IOException {
        int starts = cluster.events(StartGuest.class).size();
        cluster.holdfast(
                0,
                "backup",
                "target",
                "set",
                TestTarget.create()
                        .writeFile(cluster.folder().resolve("vault.yaml"))
                        .toString(),
                "--force");
        cluster.holdfast(0, "guest", "set", cluster.database(), "backup.to=vault");

        cluster.await("a proof has ended, or the backup failed", Duration.ofMinutes(5), () -> {
            Backups now = backups(cluster);
            return now.proven() != null || now.unproven() != null || now.failure() != null;
        });

        assertThat(backups(cluster).proven()).as("%s", backups(cluster)).isNotNull();
        assertThat(cluster.holdfast(0, "backup", "proofs")).contains(cluster.database());
        assertThat(cluster.events(StartGuest.class)).hasSize(starts);
        cluster.proveSafety();
    }

    private static Backups backups(TestCluster cluster) {
        return cluster.guest().map(GuestState::backupsOrNone).orElse(Backups.NONE);
    }
}
