package dev.holdfast.core.decide.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.verify.DrillRule;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.ClusterEvent.SettingsRefused;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.core.readiness.BeatClocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A guest that only some nodes hold. */
class TargetsTest {

    @Test
    void aNewGuestStartsOnATarget() {
        Cluster cluster = Cluster.ofThree();

        cluster.declare(heldBy("b", "c"));

        assertThat(cluster.startedOn()).isEqualTo("b");
    }

    @Test
    void aReplicaLeftOnAFormerTargetIsNotChosen() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.declare(heldBy("a", "c"));

        cluster.ask(new Switchover("db", "b"));
        assertThat(answer(cluster)).isEqualTo("b is not in replication.targets [a, c]");

        cluster.crashUntilFenced("a");
        assertThat(cluster.last(PromoteReplica.class).node()).isEqualTo("c");
    }

    @Test
    void aFailoverWaitsWhileAFormerTargetHoldsTheNewestReplica() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.replicated("db", "b");
        cluster.declare(heldBy("a", "c"));

        cluster.crashUntilFenced("a");
        assertThat(cluster.db().waiting().reason()).startsWith("b holds a newer replica than c");

        cluster.declare(heldBy("a", "b", "c"));
        assertThat(cluster.last(PromoteReplica.class).node()).isEqualTo("b");
    }

    @Test
    void targetsAreNodesAndIncludeTheOneWithTheNewestData() {
        Cluster cluster = Cluster.withDbOnA();

        cluster.declare(heldBy("a", "x"));
        assertThat(answer(cluster)).isEqualTo("replication.targets names 'x', which is no node; choose from [a, b, c]");

        cluster.declare(heldBy("b", "c"));
        assertThat(answer(cluster)).startsWith("replication.targets [b, c] leaves out a");
        assertThat(cluster.db().spec().replication().targets()).isEmpty();
    }

    @Test
    void aTargetIsNotRemovedFromTheCluster() {
        Cluster cluster = Cluster.withDbOnAAndNonVoter();
        cluster.declare(heldBy("a", "d"));
        cluster.crashUntilFenced("d");

        cluster.members();

        assertThat(cluster.last(SettingsRefused.class).summary()).contains("d is in replication.targets of db");
    }

    @Test
    void healthAndDrillsCountOnlyReplicasOnTargets() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.beatsFor(Duration.ofSeconds(20));
        cluster.replicated("db", "b");

        cluster.declare(heldBy("a", "c"));

        assertThat(new BeatClocks(node -> Optional.empty()).copies(cluster.state()).get("db")).containsOnlyKeys("c");
        assertThat(DrillRule.loss(cluster.state(), cluster.db()).orElseThrow()).isGreaterThan(Duration.ofSeconds(15));
    }

    private static String answer(Cluster cluster) {
        return cluster.last(CommandAnswered.class).answer();
    }

    private static GuestSpec heldBy(String... nodes) {
        GuestSpec db = Guests.db();
        return db.with(GuestSpec::replication, db.replication().with(ReplicationPolicy::targets, List.of(nodes)));
    }
}
