package dev.holdfast.core.decide;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.OperatorCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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

    private List<String> opened() {
        return world.cluster.events(AttentionEvent.TroubleOpened.class).stream()
                .map(AttentionEvent.TroubleOpened::says)
                .toList();
    }
}
