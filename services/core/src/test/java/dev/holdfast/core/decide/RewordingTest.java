package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.BackupEvent.BackupWaiting;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent.ClusterThawed;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceLevelJudged;
import dev.holdfast.core.event.GuestEvent.GuestWaiting;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Under rules 4, no decision depends on the words of an earlier one. */
class RewordingTest {

    private static final String OTHER = "in other words, ";

    @Test
    void aRewordedSentenceKeepsItsFirstWordsUntilTheRulesAreRaised() {
        Cluster cluster = Cluster.ofThree();
        assertThat(thaw(cluster)).startsWith("every node has beaten since");

        raise(cluster);

        assertThat(thaw(cluster)).startsWith("every node has sent a new heartbeat");
    }

    @Test
    void aGuestThatWaitsWhenTheRulesAreRaisedGetsItsCodeOnce() {
        Cluster cluster = waitingForDb(Cluster.ofThree());
        cluster.mark();

        raise(cluster);
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(cluster.events(GuestWaiting.class))
                .singleElement()
                .satisfies(waiting -> assertThat(waiting.reasonKey()).startsWith("#starts-after([db]"));
    }

    @Test
    void theWaitForAnotherGuestIsTimedWhateverItsWords() {
        ClusterState state = decidesAlikeInOtherWords(waitingForDb(raise(Cluster.ofThree())));

        assertThat(state.guests().get("web").waiting().reason()).startsWith(OTHER);
        assertThat(state.guests().get("web").plan().waitsSince()).isNotNull();
    }

    @Test
    void aBackupThatWaitsSaysSoOnceWhateverItsWords() {
        Cluster cluster = raise(Cluster.ofThree());
        cluster.declare(Guests.db()
                .with(
                        GuestSpec::backup,
                        BackupPolicy.builder().set(BackupPolicy::to, "vault").build()));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.events(BackupWaiting.class)).hasSize(1);
        assertThat(decidesAlikeInOtherWords(cluster)
                        .guests()
                        .get("db")
                        .backups()
                        .waiting())
                .startsWith(OTHER);
    }

    @Test
    void whateverHappensToNodesAndTheirPowerIsDecidedAlikeInOtherWords() {
        RandomWorld world = new RandomWorld(32, "a", "b", "c");
        raise(world.cluster);
        RandomAgents agents = new RandomAgents(world);
        for (int i = 0; i < 1_000; i++) {
            world.step();
            agents.step();
        }

        assertThat(world.cluster.events(FenceLevelJudged.class)).isNotEmpty();
        decidesAlikeInOtherWords(world.cluster);
    }

    private static Cluster raise(Cluster cluster) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        return cluster;
    }

    private static String thaw(Cluster cluster) {
        cluster.logLoses(2);
        cluster.beatsFor(Duration.ofSeconds(20));
        return cluster.last(ClusterThawed.class).reason();
    }

    private static Cluster waitingForDb(Cluster cluster) {
        cluster.declare(Guests.db());
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.declare(Guests.named("web").with(GuestSpec::after, List.of("db")));
        cluster.beatsFor(Duration.ofSeconds(2));
        return cluster;
    }

    private static ClusterState decidesAlikeInOtherWords(Cluster cluster) {
        ClusterState state = ClusterState.EMPTY;
        List<Decision> decisions = new ArrayList<>();
        for (Input input : cluster.inputs()) {
            DecisionMaker.Outcome outcome = inOtherWords(state, input);
            state = outcome.state();
            decisions.addAll(outcome.decisions());
        }
        assertThat(outline(decisions)).isEqualTo(outline(cluster.decisions()));
        return state;
    }

    private static List<String> outline(List<Decision> decisions) {
        return decisions.stream()
                .map(each ->
                        each.cause().input() + " " + each.event().getClass().getSimpleName() + " "
                                + (each.cause().reason() == null
                                        ? ""
                                        : each.cause().reason().code()))
                .toList();
    }

    /** Decides as a release would that words each sentence otherwise. A sentence may quote an earlier one of its turn. */
    private static DecisionMaker.Outcome inOtherWords(ClusterState state, Input input) {
        List<Decision> reworded = List.of();
        for (int round = 0; round < 10; round++) {
            DecisionMaker.Outcome outcome = DecisionMaker.decide(state, input, reworded);
            reworded = outcome.decisions().stream().map(RewordingTest::reworded).toList();
            if (reworded.equals(outcome.decisions())) {
                return outcome;
            }
        }
        throw new AssertionError("the recorded words are not taken: " + reworded);
    }

    private static Decision reworded(Decision decision) {
        StoredReason reason = decision.cause().reason();
        if (reason == null || reason.text().startsWith(OTHER)) {
            return decision;
        }
        Event event =
                decision.event() instanceof GuestWaiting(String guest, String text, List<String> refused, String key)
                        ? new GuestWaiting(
                                guest, text, refused.stream().map(OTHER::concat).toList(), key)
                        : decision.event();
        return with(decision, new StoredReason(reason.code(), reason.values(), OTHER + reason.text()), event);
    }

    private static Decision with(Decision decision, StoredReason reason, Event event) {
        Cause cause = decision.cause();
        return new Decision(
                decision.sequence(),
                new Cause(cause.rule(), cause.input(), cause.logOffset(), cause.evidence(), reason),
                event);
    }
}
