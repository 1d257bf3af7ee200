package dev.holdfast.node.service;

import static dev.holdfast.node.service.ServicesOnFolders.LIFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.storage.mirror.MirrorStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders and states come on different topics, so a node that has just started may get an order before it knows the guest. */
@Tag("long")
class OrderBeforeStateTest {
    private static final long EPOCH = 3;
    private static final long MIGRATION = 2;
    private static final GuestSpec DB = GuestSpec.builder()
            .set(GuestSpec::name, "db")
            .set(GuestSpec::command, List.of("/bin/sleep", "120"))
            .set(GuestSpec::port, 1)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    @TempDir
    private Path root;

    private Storage storage;
    private ServicesOnFolders node;

    @BeforeEach
    void startWithAnEmptyVolume() throws IOException {
        ClusterConfig cluster = new ClusterConfig(
                "test",
                "A".repeat(22),
                new Net("127.77"),
                List.of("a", "b", "c"),
                "fast",
                Optional.empty(),
                Optional.empty());
        storage = new Storage(
                new NodeConfig(cluster, "a"), new NodeFolder(root), SchemaIds.derived(SchemaCatalogue.load()));
        assertThat(storage.volumes().create("db")).isEmpty();
        storage.volumes().started("db");
        node = new ServicesOnFolders(new NodeFolder(root), storage);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aGuestWithAReplicaDoesNotStartOnAnEmptiedVolume() {
        node.giveBeforeState(new GuestEvent.StartGuest("db", EPOCH, "a", LIFE, false, DB), replicated(null));

        assertThat(node.awaitReport(GuestReport.class, _ -> true))
                .isInstanceOfSatisfying(
                        GuestReport.StartFailed.class,
                        failed -> assertThat(failed.reason())
                                .startsWith(GuestReport.StartFailed.DAMAGED_VOLUME)
                                .contains("is empty"));
    }

    @Test
    void anEmptiedVolumeIsReportedAsDamagedInsteadOfBeingHandedOver() {
        node.giveBeforeState(new GuestEvent.ReplicateFinal("db", 1, "a", LIFE, "b", LIFE), replicated(null));

        assertThat(node.awaitReport(ReplicaReport.class, _ -> true))
                .isInstanceOfSatisfying(
                        ReplicaReport.ReplicationFailed.class,
                        failed -> assertThat(failed.reason())
                                .startsWith(GuestReport.StartFailed.DAMAGED_VOLUME)
                                .contains("is empty"));
    }

    @Test
    void whatAMigrationLeftStaysIfTheGuestWaitsByNow() throws IOException {
        GuestState waiting = replicated(new GuestState.Waiting("its newest copy is damaged", List.of(), null));

        String branch = setAsideLeftover(waiting);

        assertThat(storage.live("db").resolveSibling("aside").resolve(branch).resolve("row"))
                .hasContent("kept");
    }

    @Test
    void whatAMigrationLeftGoesIfItIsStillSurplus() throws IOException {
        assertThat(setAsideLeftover(replicated(null))).isEmpty();
        assertThat(storage.live("db")).doesNotExist();
    }

    @Test
    @Tag("release")
    void aSetAsideThatFailedIsRepeatedOnceTheStateShowsThatItIsAwaited() throws IOException {
        Files.writeString(storage.live("db").resolve("row"), "kept");
        Path branches = storage.live("db").resolveSibling("aside");
        Files.deleteIfExists(branches);
        Files.writeString(branches, "a file in the place of the folder");
        GuestState awaiting = replicated(null, Map.of("a", LIFE + "/" + EPOCH));
        node.giveBeforeState(new GuestEvent.SetAside("db", EPOCH, "a", LIFE, null, null, 0), awaiting);
        node.awaitReport(ReplicaReport.SetAsideFailed.class, _ -> true);

        Files.delete(branches);

        String branch =
                node.awaitReport(ReplicaReport.SetAsideDone.class, _ -> true).aside();
        assertThat(branches.resolve(branch).resolve("row")).hasContent("kept");
    }

    /** Returns the name of the branch that keeps it; empty if it was deleted. */
    private String setAsideLeftover(GuestState state) throws IOException {
        Files.writeString(storage.live("db").resolve("row"), "kept");
        new MirrorStore(storage.driver(), "db").noteMigration(MIGRATION);
        node.giveBeforeState(new GuestEvent.SetAside("db", EPOCH, "a", LIFE, null, null, MIGRATION), state);
        return node.awaitReport(ReplicaReport.SetAsideDone.class, _ -> true).aside();
    }

    private static GuestState replicated(GuestState.Waiting waiting) {
        return replicated(waiting, Map.of());
    }

    private static GuestState replicated(GuestState.Waiting waiting, Map<String, String> asideAsked) {
        Map<String, Snapshot> replicas = Map.of("b", new Snapshot("1-1", 1, 1, Duration.ZERO, "a", LIFE));
        return new GuestState(
                "db",
                DB,
                RequestedState.STARTED,
                false,
                new GuestPhase.Idle(),
                List.of(new Runner("a", LIFE, EPOCH)),
                List.of(),
                null,
                replicas,
                List.of(),
                null,
                asideAsked,
                null,
                null,
                0,
                Attempts.NONE,
                null,
                waiting,
                false,
                Replication.NONE);
    }
}
