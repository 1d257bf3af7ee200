package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.OperatorCommand.AcceptLoss;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.Replication.Branch;
import dev.holdfast.core.volume.FoundBranch;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The last writer's disk went back, and its volume is older than what it once sent elsewhere. */
class OlderVolumeTest {

    @Test
    void theNewestCopyIsPromotedAndTheOlderVolumeKeptAsABranch() {
        Cluster cluster = comingBackWithOlderVolume();

        // Until what was written there is listed nothing is promoted
        assertThat(cluster.last(GuestEvent.SetAside.class).node()).isEqualTo("a");
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.db().waiting().reason()).contains("the disk of a went back");

        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isIn("b", "c");
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).dataLoss()).isPositive();
        assertThat(cluster.db().replication().branches()).extracting(Branch::node).containsExactly("a");
    }

    @Test
    void aNodeThatDiesBeforeItHasSetTheVolumeAsideIsAskedAgain() {
        Cluster cluster = comingBackWithOlderVolume();

        cluster.reboot("a");
        assertThat(cluster.startedOn()).isEqualTo("a");
        cluster.orders.olderVolume("db");
        cluster.beatsFor(Duration.ofSeconds(10));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isIn("b", "c");
    }

    @Test
    void aPersonNeedNotWaitForIt() {
        Cluster cluster = comingBackWithOlderVolume();
        cluster.orders.forgetAll();

        cluster.ask(new AcceptLoss("db"));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isIn("b", "c");
    }

    @Test
    void aBranchThatANodeKeptByItselfIsListedOnce() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.mark();

        cluster.report(kept(cluster, "b", "7-newer"));
        cluster.report(kept(cluster, "b", "7-newer"));
        cluster.report(kept(cluster, "b", "7-superseded"));
        cluster.report(kept(cluster, "a", "7-newer"));

        assertThat(cluster.events(GuestEvent.VolumeSetAside.class)).hasSize(1);
        assertThat(cluster.db().replication().branches()).extracting(Branch::node, Branch::aside, Branch::epoch)
                .containsExactly(tuple("b", "7-newer", 7L));
        assertThat(cluster.db().liveCopies()).containsExactly("a");
    }

    @Test
    void aVolumeThatAPromotionReplacedIsListedBesideTheLiveOneSinceRules4() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.report(kept(cluster, "a", FoundBranch.replacedBy(7)));
        assertThat(cluster.db().replication().branches()).isEmpty();
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));

        cluster.report(kept(cluster, "a", FoundBranch.replacedBy(7)));
        cluster.report(kept(cluster, "b", "7-changed"));

        assertThat(cluster.db().replication().branches()).extracting(Branch::node, Branch::aside)
                .containsExactly(tuple("a", "7-replaced"), tuple("b", "7-changed"));
        assertThat(cluster.db().liveCopies()).containsExactly("a");
    }

    private static ReplicaReport kept(Cluster cluster, String node, String aside) {
        return new ReplicaReport.SetAsideDone(
                "db", node, cluster.node(node).incarnation(), FoundBranch.epochOf(aside), aside, 42, null);
    }

    private static Cluster comingBackWithOlderVolume() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.crash("a");
        cluster.reboot("a");
        assertThat(cluster.startedOn()).isEqualTo("a");
        cluster.mark();
        cluster.orders.olderVolume("db");
        cluster.beatsFor(Duration.ofSeconds(3));
        return cluster;
    }
}
