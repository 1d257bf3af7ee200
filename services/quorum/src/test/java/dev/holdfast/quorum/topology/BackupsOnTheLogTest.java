package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.file.Mask;
import dev.holdfast.audit.file.MaskedJournal;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.why.Why;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.AlertClock;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackupsOnTheLogTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final Codecs NEWEST = Codecs.derivingIds();
    private static final BackupPolicy DAILY = BackupPolicy.builder()
            .set(BackupPolicy::to, "vault")
            .set(BackupPolicy::every, Duration.ofDays(1))
            .set(BackupPolicy::prove, Duration.ofDays(7))
            .build();
    private static final String ID = "ab".repeat(32);

    @Test
    void backupsArePublishedStoredReplayedMaskedAndExplained() throws IOException {
        try (PlayedCluster cluster = PlayedCluster.started()) {
            cluster.declare("db");
            cluster.startAsOrdered();
            cluster.replicate("b");
            cluster.send(TopicCatalogue.GUEST_SPECS, "db", backedUp(cluster));
            cluster.beatFor(Duration.ofSeconds(2));
            BackupOrder make = cluster.last(BackupEvent.MakeBackup.class).order();
            Backup backup = new Backup(
                    ID,
                    "vault",
                    "b",
                    make.replica(),
                    PlayedCluster.NOW,
                    PlayedCluster.NOW,
                    1,
                    2,
                    3,
                    true,
                    Duration.ZERO,
                    "restic",
                    "");
            report(cluster, new BackupReport.BackupMade("db", "b", make.incarnation(), make.number(), backup, null));
            cluster.beatFor(Duration.ofSeconds(2));
            BackupOrder prove = cluster.last(BackupEvent.ProveBackup.class).order();
            Proof proof = new Proof(
                    Proof.Verdict.FAILED,
                    ID,
                    "vault",
                    "c",
                    null,
                    PlayedCluster.NOW,
                    2,
                    null,
                    null,
                    "db did not answer");
            report(cluster, new BackupReport.ProofFailed("db", "c", prove.incarnation(), prove.number(), proof));
            cluster.send(TopicCatalogue.OPERATOR_COMMANDS, "db", request());
            cluster.beatFor(Duration.ofSeconds(2));

            ClusterState folded = cluster.folded();
            assertThat(cluster.events())
                    .containsSubsequence(
                            "MakeBackup",
                            "BackupFiled",
                            "ProveBackup",
                            "ProofFiled",
                            "BackupRequested",
                            "BackupWaiting");
            assertThat(cluster.bodies(TopicCatalogue.CLUSTER_STATE, GuestState.class)
                            .getLast()
                            .backups())
                    .isEqualTo(folded.guests().get("db").backups());
            assertThat(new EntityStore(cluster.driver.getKeyValueStore(QuorumTopology.STORE), new EntityCodec(NEWEST))
                            .load()
                            .state())
                    .isEqualTo(folded);
            assertThat(replays(cluster.journalValues())).isTrue();
            assertThat(replays(masked(cluster.journalValues()))).isTrue();

            Why why = new Why(new Past(NEWEST, cluster.journalValues().iterator()), Instant.MAX);
            assertThat(why.named("db").orElseThrow().chain())
                    .noneMatch(told -> told.decision().event() instanceof BackupEvent);
            assertThat(why.decision(make.number()).orElseThrow().chain())
                    .extracting(told -> told.decision().event())
                    .hasExactlyElementsOfTypes(BackupEvent.MakeBackup.class, BackupEvent.BackupFiled.class);
        }
    }

    @Test
    void beforeTheirSchemasAreInForceBackupsChangeNothingAndTheJournalReplaysTheSame() {
        Codecs older = beforeBackups();
        try (PlayedCluster cluster = PlayedCluster.started(older)) {
            cluster.failover();
            ClusterState before = cluster.folded();
            int decided = cluster.events().size();
            early(cluster, TopicCatalogue.GUEST_SPECS, backedUp(cluster));
            early(cluster, TopicCatalogue.OPERATOR_COMMANDS, request());
            early(
                    cluster,
                    TopicCatalogue.REPLICA_REPORTS,
                    new BackupReport.BackupUnderWay(
                            "db", "c", new Incarnation(1, 1), 1, new BackupProgress("reading", 0, 0)));
            cluster.beatFor(Duration.ofSeconds(3));

            assertThat(cluster.events().stream().skip(decided)).isSubsetOf("RecordRefused");
            assertThat(cluster.written(TopicCatalogue.DEAD_LETTERS)).hasSize(3);
            assertThat(cluster.folded().clock()).isEqualTo(AlertClock.ZERO);
            assertThat(cluster.folded().guests().get("db").spec())
                    .isEqualTo(before.guests().get("db").spec());
            assertThat(new EntityStore(cluster.driver.getKeyValueStore(QuorumTopology.STORE), new EntityCodec(older))
                            .load()
                            .state())
                    .isEqualTo(cluster.folded());
            assertThat(replays(cluster.journalValues())).isTrue();
        }
    }

    private static Codecs beforeBackups() {
        List<RegisteredSchemas.RegisteredSchema> schemas = CATALOGUE.subjects().stream()
                .flatMap(subject -> CATALOGUE.versions(subject).stream())
                .filter(one -> !one.schema().toString().contains("Backup"))
                .map(one -> new RegisteredSchemas.RegisteredSchema(one.subject(), one.version(), one.id(), one.id()))
                .toList();
        return new Codecs(SchemaIds.given(CATALOGUE, new RegisteredSchemas(1, "", schemas)));
    }

    private static void early(PlayedCluster cluster, Topic topic, Record body) {
        cluster.sendRaw(
                topic, "db".getBytes(StandardCharsets.UTF_8), NEWEST.of(topic).encode(body));
    }

    private static GuestSpecChange backedUp(PlayedCluster cluster) {
        return new GuestSpecChange(
                "set",
                "nightshift",
                "",
                PlayedCluster.NOW,
                cluster.folded().guests().get("db").spec().with(GuestSpec::backup, DAILY));
    }

    private static OperatorCommand request() {
        return new OperatorCommand("now", "nightshift", "", PlayedCluster.NOW, new OperatorCommand.RequestBackup("db"));
    }

    private static void report(PlayedCluster cluster, BackupReport report) {
        cluster.send(TopicCatalogue.REPLICA_REPORTS, "db", (Record) report);
    }

    private static boolean replays(List<byte[]> journal) {
        return new Replay(NEWEST).run(journal.iterator()).isSound();
    }

    private static List<byte[]> masked(List<byte[]> journal) throws IOException {
        List<byte[]> masked = new ArrayList<>();
        MaskedJournal writer =
                new MaskedJournal(Mask.of(Set.of("db"), Set.of("a", "b", "c")).andPasswords(), NEWEST, masked::add);
        for (byte[] value : journal) {
            writer.add(value);
        }
        return masked;
    }
}
