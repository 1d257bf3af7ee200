package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand.RemoveGuest;
import dev.holdfast.core.message.OperatorCommand.ReplaceNode;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A guest is removed and added again under its name. */
class RemovedGuestTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void itStartsWhereItRanLastWithTheVolumeThatIsThere() {
        EarlierData left = removed();

        declaredAgain(left);
        cluster.orders.carryOutAll();

        GuestEvent.StartGuest start = cluster.last(GuestEvent.StartGuest.class);
        assertThat(start.node()).isEqualTo("a");
        assertThat(start.newVolume()).isFalse();
        assertThat(start.epoch()).isGreaterThan(left.epoch());
        assertThat(cluster.events(GuestEvent.GuestRecovered.class)).as("it was no outage").isEmpty();
    }

    @Test
    void ifTheNodeOfItsNewestDataIsLostTheNewestCopyIsPromoted() {
        EarlierData left = removed();
        cluster.crashUntilFenced("a");

        declaredAgain(left);
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).minimum()).isEqualTo(left.copies().get("b"));
        assertThat(cluster.last(GuestEvent.StartGuest.class).newVolume()).isFalse();
    }

    @Test
    void itWaitsForTheNodeOfItsNewestDataIfThatWasStopped() {
        EarlierData left = removed();
        cluster.lapse("a", Lapsed.Reason.STOPPED);

        declaredAgain(left);

        assertThat(cluster.db().waiting().reason()).contains("its newest volume is on a");
        assertThat(cluster.events(GuestEvent.StartGuest.class)).isEmpty();
    }

    @Test
    void dataOfAnEpochThatThisClusterNeverIssuedIsRefused() {
        EarlierData left = removed();

        declaredAgain(new EarlierData(left.node(), left.incarnation(), 99, null, List.of("a"), Map.of(), null));

        assertThat(cluster.last(ClusterEvent.CommandAnswered.class).accepted()).isFalse();
        assertThat(cluster.db()).isNull();
    }

    @Test
    void ifAllOfItWasLostNothingIsWaitedFor() {
        EarlierData left = removed();
        cluster.crashUntilFenced("a");
        cluster.ask(new ReplaceNode("a", "new-a"));

        declaredAgain(new EarlierData(
                left.node(), left.incarnation(), left.epoch(), left.lastSentAt(), left.liveCopies(), Map.of(), null));

        assertThat(cluster.last(GuestEvent.StartGuest.class).newVolume()).isTrue();
    }

    @Test
    void withoutItANewGuestBeginsWithAnEmptyVolume() {
        removed();

        cluster.declare(Guests.db());

        assertThat(cluster.last(GuestEvent.StartGuest.class).newVolume()).isTrue();
    }

    @Test
    void eachNodeKeepsWhatItHoldsUntilItHasACopyOfTheNewGuest() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        removed();
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        assertThat(cluster.db().volumes().earlierOn()).containsExactly("b", "c");

        cluster.replicated("db", "b");
        cluster.declare(Guests.db().with(GuestSpec::port, 7));
        assertThat(cluster.db().volumes().earlierOn()).containsExactly("c");
    }

    @Test
    void nothingIsKeptForAFreshGuestOrOneThatGoesOnWithTheData() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        declaredAgain(removed());
        assertThat(cluster.db().volumes().earlierOn()).isEmpty();

        cluster.orders.carryOutAll();
        removed();
        cluster.read("guest.specs", "db", new GuestSpecChange("fresh", "test", "test", Instant.EPOCH, Guests.db(), null, true));
        assertThat(cluster.db().volumes().earlierOn()).isEmpty();
    }

    private EarlierData removed() {
        GuestState last = cluster.db();
        cluster.ask(new RemoveGuest("db", false));
        cluster.orders.carryOutAll();
        // The node's beats still name it for a moment.
        cluster.beatsFor(Duration.ofSeconds(2));
        assertThat(cluster.db()).isNull();
        cluster.mark();
        return last.data().orElseThrow();
    }

    private void declaredAgain(EarlierData left) {
        cluster.read("guest.specs", "db",
                new GuestSpecChange("again", "test", "test", Instant.EPOCH, Guests.db(), left));
    }
}
