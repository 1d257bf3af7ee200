package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Inheritance;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules A1 to A3, G1 and T3. */
@NullMarked
class OneVoterTest {

    private static final Duration SOME_BEATS = Duration.ofSeconds(2);

    private final Cluster cluster = Cluster.initialised("a");

    @BeforeEach
    void beat() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.NEWEST, "test"));
        takeOnSettings();
    }

    private void takeOnSettings() {
        cluster.machines
                .values()
                .forEach(machine -> machine.takesOn(cluster.state().settings()));
        cluster.beatsFor(SOME_BEATS);
    }

    private void add(String... nodes) {
        cluster.members(nodes);
        takeOnSettings();
    }

    private void disarm() {
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        takeOnSettings();
    }

    private void grow() {
        cluster.read("cluster.settings", "cluster", cluster.state().settings().grown("test", "test"));
    }

    private void runDb() {
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
    }

    @Test
    void logTimePassesSoACrashedGuestIsStartedAgain() {
        runDb();

        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(10));

        assertThat(cluster.events(GuestEvent.StartGuest.class)).hasSize(2);
    }

    @Test
    void aSilentNodeIsSuspectButOnlyAPersonFencesIt() {
        add("b");

        cluster.crash("b");
        cluster.beatsFor(Duration.ofMinutes(10));

        assertThat(cluster.events(NodeEvent.NodeSuspected.class)).hasSize(1);
        assertThat(cluster.events(NodeEvent.NodeFenced.class)).isEmpty();
    }

    @Test
    void aStoppedGuestGetsItsLastSnapshotOnItsOwnNodeOnce() {
        runDb();

        cluster.declare(Guests.db().with(GuestSpec::requestedState, RequestedState.STOPPED));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofMinutes(2));

        assertThat(cluster.events(GuestEvent.ReplicateFinal.class))
                .singleElement()
                .extracting(GuestEvent.ReplicateFinal::target)
                .isEqualTo("a");
        assertThat(cluster.db().finalSnapshot()).isNotNull();
    }

    @Test
    void threeLiveNodesBecomeVotersWhileTheClusterIsDisarmed() {
        add("b", "c");
        grow();
        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).summary()).contains("cluster grow");

        disarm();
        grow();

        assertThat(cluster.state().settings().voters()).containsExactly("a", "b", "c");
        assertThat(cluster.state().settings().hasEndlessLease()).isTrue();
    }

    @Test
    void itDoesNotGrowWhileANodeIsSilent() {
        add("b", "c");
        disarm();
        cluster.crashUntilSuspect("c");

        grow();

        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).summary()).contains("c is not live");
    }

    @Test
    void itDoesNotGrowToFive() {
        add("b", "c", "d", "e");
        disarm();

        grow();

        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).summary()).contains("exactly three");
    }

    @Test
    void aGuestThatWasTakenOverStartsOnItsVolumeAboveTheOldEpochs() {
        cluster.ask(new OperatorCommand.TakeOver("old", 1_000_999));
        EarlierData data = new EarlierData(
                "a",
                new Incarnation(1, 1),
                1_000_999,
                null,
                List.of("a"),
                Map.of(),
                null,
                new Inheritance(null, List.of(), List.of(), List.of()));

        cluster.read("guest.specs", "db", new GuestSpecChange("id", "test", "test", Instant.EPOCH, Guests.db(), data));

        assertThat(cluster.last(GuestEvent.StartGuest.class).epoch()).isEqualTo(1_001_000);
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
    }

    @Test
    void aClusterOfThreeTakesNothingOver() {
        Cluster three = Cluster.ofThree();

        three.ask(new OperatorCommand.TakeOver("old", 1_000_999));

        assertThat(three.last(ClusterEvent.CommandAnswered.class).accepted()).isFalse();
        assertThat(three.state().epochs()).isZero();
    }
}
