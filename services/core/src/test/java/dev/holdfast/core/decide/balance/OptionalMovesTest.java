package dev.holdfast.core.decide.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport.MigrationReport;
import dev.holdfast.core.node.Runner;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine runs well on a, and could go to c. Nothing forces it to. */
class OptionalMovesTest {
    private final Cluster cluster = MirroredCluster.withDisk(MirroredCluster.SMALL, RestartPolicy.DEFAULT);

    @Test
    void aFailbackThatCannotBeLiveRestartsNothingAndIsNotTriedAgain() {
        declare(cluster.db()
                .spec()
                .nodes()
                .with(NodeRules::preferred, List.of("c"))
                .with(NodeRules::failback, true));
        cluster.beatsFor(Duration.ofSeconds(65));

        cannotMigrate();
        cluster.beatsFor(Duration.ofSeconds(65));

        assertStaysOn("a");
        assertThat(cluster.events(GuestEvent.MoveBegun.class)).hasSize(1);
    }

    @Test
    void aReturnAfterADrainThatCannotBeLiveRestartsNothing() {
        NodeReports.ready(cluster);
        declare(cluster.db().spec().nodes().with(NodeRules::comeBack, true));
        cluster.ask(new OperatorCommand.BeginMaintenance("a"));
        cannotMigrate();
        cluster.orders.carryOutAll();
        String refuge = cluster.startedOn();
        assertThat(refuge).as("a drain has to move it").isNotEqualTo("a");
        cluster.ask(new OperatorCommand.EndMaintenance("a"));
        cluster.orders.carryOutAll();
        cluster.mark();
        MirroredCluster.mirrorOn(cluster, "a");
        cluster.beatsFor(Duration.ofSeconds(10));
        cluster.orders.carryOutAll();

        cannotMigrate();
        cluster.beatsFor(Duration.ofSeconds(10));

        assertStaysOn(refuge);
    }

    private void declare(NodeRules rules) {
        cluster.declare(cluster.db().spec().with(GuestSpec::nodes, rules));
        cluster.mark();
    }

    private void cannotMigrate() {
        Migration open = cluster.db().openMigration().orElseThrow();
        cluster.report(new MigrationReport(
                "db",
                open.source().node(),
                open.source().incarnation(),
                open.target().epoch(),
                MigrationReport.Outcome.IMPOSSIBLE,
                "another processor"));
    }

    private void assertStaysOn(String node) {
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(cluster.db().move()).isNull();
        assertThat(cluster.db().runners()).extracting(Runner::node).containsExactly(node);
    }
}
