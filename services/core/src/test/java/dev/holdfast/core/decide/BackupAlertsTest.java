package dev.holdfast.core.decide;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of alerts are stored in decisions, and a replay compares them. */
class BackupAlertsTest {

    private final BackedUpCluster world = new BackedUpCluster(DAILY);

    @BeforeEach
    void alertsAreOn() {
        world.cluster.ask(new OperatorCommand.EnableAlerts(null));
    }

    @Test
    void aTargetThatLetsNodesDeleteIsAWarningAndAFailedProofIsToldAgain() {
        world.cluster.report(BackedUpCluster.madeReport("db", world.order(), new TargetFacts(false, null, null)));
        world.ticks();
        world.passes(Duration.ofMinutes(1));
        world.proved(Verdict.FAILED);

        assertThat(opened())
                .containsExactly(
                        "Warning: target vault lets nodes delete the backups of guest db",
                        "A backup of guest db failed its test restore");
        assertThat(world.cluster
                        .events(AttentionEvent.AlertOrdered.class)
                        .getFirst()
                        .message()
                        .subject())
                .isEqualTo("Trouble with the backups of guest db");
        assertThat(ClusterHealth.of(Cluster.facts(world.cluster.state(), Duration.ZERO))
                        .findings(Finding.Area.BACKUP, "db"))
                .hasSize(2)
                .allMatch(finding -> !finding.fails() && !finding.advice().isEmpty());
    }

    @Test
    void aFailureIsToldOnlyAfterItWasRetriedForAQuarterOfAnHour() {
        world.failed(BackupFailure.Kind.UNREACHABLE);
        world.passes(Duration.ofMinutes(14));
        assertThat(opened()).isEmpty();

        world.passes(Duration.ofMinutes(1));
        assertThat(opened()).containsExactly("Guest db is not backed up: target vault does not answer");
    }

    @Test
    void aLateBackupIsTold() {
        world.passes(DAY.multipliedBy(2));
        world.ticks();
        world.passes(Duration.ofMinutes(1));

        assertThat(opened()).containsExactly("The backup of guest db is late");
    }

    @ParameterizedTest
    @CsvSource({
        "48, 1, , ",
        "48, , , ",
        "49, 1, , The off-site copy of target vault is late",
        "2, -1, , The off-site copy of target vault is late",
        "2, 1, no room, The off-site copy of target vault has a problem",
        ", , no room, The off-site copy of target vault has a problem"
    })
    void anOffsiteCopyThatIsOldUnlockedOrFailingIsTold(
            Integer hoursOld, Integer hoursLocked, String trouble, String told) {
        Instant seen = Instant.parse("2026-03-01T02:00:00Z");
        OffsiteCopy copy = new OffsiteCopy(
                hoursOld == null ? null : seen.minus(Duration.ofHours(hoursOld)),
                hoursLocked == null ? null : seen.plus(Duration.ofHours(hoursLocked)),
                trouble,
                seen);

        world.cluster.report(BackedUpCluster.madeReport("db", world.order(), BackedUpCluster.SAFE.with(copy)));
        assertThat(world.problems()).as("under older rules").isEmpty();
        world.cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        world.ticks();
        world.passes(Duration.ofMinutes(1));

        assertThat(opened()).isEqualTo(Stream.ofNullable(told).toList());
        assertThat(ClusterHealth.of(Cluster.facts(world.cluster.state(), Duration.ZERO))
                        .findings(Finding.Area.BACKUP, "db"))
                .hasSameSizeAs(opened());
    }

    private List<String> opened() {
        return world.cluster.events(AttentionEvent.TroubleOpened.class).stream()
                .map(AttentionEvent.TroubleOpened::says)
                .toList();
    }
}
