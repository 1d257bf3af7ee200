package dev.holdfast.encoding.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.message.Unreadable;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaGateTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final Codecs NEWEST = new Codecs(SchemaIds.derived(CATALOGUE));
    private static final Codecs OLDER =
            new Codecs(SchemaIds.given(CATALOGUE, RegisteredSchemas.ofFirstRelease(CATALOGUE)));

    @Test
    void alertsAreNotTurnedOnBeforeTheirSchemasAreInForceAlsoInALaterReplay() {
        Consumed journalled = new SchemaGate(OLDER).pass(record(new OperatorCommand.EnableAlerts(null)));

        assertThat(new InputReader(NEWEST).read(journalled).input().body()).isInstanceOf(Unreadable.class);
    }

    @Test
    void theRulesAreNotRaisedBeforeTheirSchemasAreInForceAlsoInALaterReplay() {
        RaiseRules raise = new RaiseRules(RulesVersion.V4, "ann");
        Consumed early = record(TopicCatalogue.CLUSTER_SETTINGS, RaiseRules.KEY, raise);
        InputReader replay = new InputReader(NEWEST);

        assertThat(replay.read(new SchemaGate(OLDER).pass(early)).input().body())
                .isInstanceOf(Unreadable.class);
        assertThat(replay.read(new SchemaGate(NEWEST).pass(early)).input().body())
                .isEqualTo(raise);
    }

    @Test
    void whatCanBeAnsweredPasses() {
        Consumed alerts = record(new OperatorCommand.EnableAlerts(null));
        Consumed stop = record(new OperatorCommand.RequestStop("db"));

        assertThat(new SchemaGate(NEWEST).pass(alerts)).isSameAs(alerts);
        assertThat(new SchemaGate(OLDER).pass(stop)).isSameAs(stop);
    }

    @Test
    void nothingAboutBackupsPassesBeforeItsSchemaIsInForceAlsoInALaterReplay() {
        BackupReport.BackupUnderWay report = new BackupReport.BackupUnderWay(
                "db", "b", new Incarnation(1, 1), 7, new BackupProgress("reading", 0, 0));
        List<Consumed> early = List.of(
                record(new OperatorCommand.RequestBackup("db")),
                record(new OperatorCommand.RequestProof("db", null)),
                record(TopicCatalogue.REPLICA_REPORTS, "db", report),
                spec(BackupPolicy.builder()
                        .set(BackupPolicy::to, "vault")
                        .set(BackupPolicy::every, Duration.ofDays(1))
                        .set(BackupPolicy::prove, null)
                        .build()));

        assertThat(early).allSatisfy(record -> {
            assertThat(new InputReader(NEWEST)
                            .read(new SchemaGate(OLDER).pass(record))
                            .input()
                            .body())
                    .isInstanceOf(Unreadable.class);
            assertThat(new SchemaGate(NEWEST).pass(record)).isSameAs(record);
        });
        Consumed plain = spec(null);
        assertThat(new SchemaGate(OLDER).pass(plain)).isSameAs(plain);
    }

    @Test
    void nothingAboutPowerFencingTheWatchdogOrTheGapPassesBeforeItsSchemaIsInForce() {
        ClusterSettings plain = new ClusterSettings(
                1, "cluster", "topic", List.of("a", "b", "c"), Timing.FAST, Duration.ZERO, 3, "who", "why");
        List<Consumed> early = List.of(
                record(new OperatorCommand.TestFencing("a", null)),
                record(new OperatorCommand.CutPower("a", false)),
                record(new OperatorCommand.RestorePower("a")),
                record(new OperatorCommand.CheckFencing("a")),
                record(new OperatorCommand.TestWatchdog("a")),
                settings(plain.nextWithFencing(new FencingSettings(null, Duration.ZERO, null, Map.of()), "who", "why")),
                settings(plain.withGap(new MeasuredGap(5, Duration.ofSeconds(3)))),
                fenceReport(new FenceReport("a", new Incarnation(1, 1), true, "b", "", 7, "bmc", Duration.ZERO)),
                fenceReport(new FenceCheck(
                        "a", "bmc", "b", "digest", Power.ON, null, Duration.ZERO, "", Instant.EPOCH, null)),
                fenceReport(new PowerOnReport("a", 7, "b", true, "")));

        assertThat(early).allSatisfy(record -> {
            assertThat(new InputReader(NEWEST)
                            .read(new SchemaGate(OLDER).pass(record))
                            .input()
                            .body())
                    .isInstanceOf(Unreadable.class);
            assertThat(new InputReader(NEWEST)
                            .read(new SchemaGate(NEWEST).pass(record))
                            .input()
                            .body())
                    .isNotInstanceOf(Unreadable.class);
        });
        assertThat(List.of(settings(plain), fenceReport(new FenceReport("a", new Incarnation(1, 1), true, "b", ""))))
                .allSatisfy(
                        record -> assertThat(new SchemaGate(OLDER).pass(record)).isSameAs(record));
    }

    private static Consumed settings(ClusterSettings settings) {
        return record(TopicCatalogue.CLUSTER_SETTINGS, "cluster", settings);
    }

    private static Consumed fenceReport(Record report) {
        return record(TopicCatalogue.FENCE_REPORTS, "a", report);
    }

    private static Consumed spec(BackupPolicy backup) {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        return record(
                TopicCatalogue.GUEST_SPECS,
                "db",
                new GuestSpecChange("id", "who", "why", Instant.EPOCH, spec.with(GuestSpec::backup, backup)));
    }

    private static Consumed record(OperatorCommand.Request request) {
        OperatorCommand command = new OperatorCommand("id", "who", "why", Instant.EPOCH, request);
        return record(TopicCatalogue.OPERATOR_COMMANDS, request.target(), command);
    }

    private static Consumed record(Topic topic, String key, Record body) {
        byte[] value = NEWEST.of(topic).encode(body);
        return new Consumed(
                new Position(topic.name(), 3), Instant.EPOCH, key.getBytes(StandardCharsets.UTF_8), value, Map.of());
    }
}
