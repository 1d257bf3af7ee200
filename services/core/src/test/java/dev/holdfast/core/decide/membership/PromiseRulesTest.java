package dev.holdfast.core.decide.membership;

import static dev.holdfast.core.decide.Cluster.TIMING;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.decide.Machine;
import dev.holdfast.core.event.ClusterEvent.SettingsRefused;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.NodeEvent.BeatRefused;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.PromisesEnded;
import dev.holdfast.core.message.OperatorCommand.ConfirmOff;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules V5 and V7, with guards that are played by the product's own {@link GivenPromises}. */
class PromiseRulesTest {
    private static final Duration T = TIMING.silenceUntilFenced();

    private final Cluster cluster = Cluster.withDbOnA();
    private final Map<String, GivenPromises> guards =
            new HashMap<>(Map.of("b", GivenPromises.NONE, "c", GivenPromises.NONE));
    private ServicesState services = ServicesState.RUNNING;

    /** Node a sends no heartbeats, and its guard reaches those guards. */
    private void passWithoutA(Duration time, String... reached) {
        cluster.crash("a");
        for (Duration end = cluster.world().plus(time); cluster.world().compareTo(end) < 0; ) {
            PromiseTimes times = PromiseTimes.of(TIMING);
            Machine asker = cluster.machine("a");
            Ask ask = new Ask(
                    asker.incarnation,
                    cluster.world(),
                    times.span(),
                    times.duration(),
                    asker.clock(cluster.world()),
                    services,
                    true);
            guards.replaceAll((name, before) -> {
                GivenPromises guard =
                        before.refusing(PromiseRules.isRefused(cluster.node("a")) ? Set.of("a") : Set.of());
                if (List.of(reached).contains(name)) {
                    guard = guard.asked("a", ask, cluster.world());
                }
                Machine witness = cluster.machine(name);
                HeartbeatNotice notice = new HeartbeatNotice(witness.seq + 1, witness.ackedSeq, TIMING.lease(), times);
                Duration sentAt = cluster.world().plus(TIMING.beat());
                guard = guard.beforeHeartbeat(notice, sentAt);
                witness.guard = new GuardReport(guard.view(sentAt), true, Map.of(), null);
                return guard;
            });
            cluster.beatsFor(TIMING.beat());
        }
    }

    private Liveness livenessOfA() {
        return cluster.node("a").liveness();
    }

    @Test
    void v5OneWitnessThatPromisesPreventsTheFenceUntilItsPromiseIsOver() {
        passWithoutA(T.multipliedBy(2), "b");
        passWithoutA(T.minusSeconds(1));
        assertThat(livenessOfA()).isEqualTo(Liveness.SUSPECT);

        passWithoutA(ofSeconds(1));
        assertThat(livenessOfA()).isEqualTo(Liveness.FENCED);
    }

    @Test
    void aRefusedHeartbeatFromAnotherMachineDoesNotKeepAWitnessPromisingForEver() {
        passWithoutA(ofSeconds(1), "b", "c");
        Machine b = cluster.machine("b");
        Incarnation own = b.incarnation;
        long ackedSeq = b.ackedSeq;
        b.incarnation = new Incarnation(own.boot() + 1, 1);
        b.ackedSeq = 0;
        cluster.beatUnread("b");
        assertThat(cluster.events(BeatRefused.class)).hasSize(1);
        b.incarnation = own;
        b.ackedSeq = ackedSeq;

        passWithoutA(T.plusSeconds(1));

        assertThat(livenessOfA()).isEqualTo(Liveness.FENCED);
    }

    @Test
    void aRealLossIsFencedAtTheSameHeartbeatAsWithoutPromises() {
        Cluster without = Cluster.withDbOnA();
        without.crashUntilFenced("a");

        passWithoutA(TIMING.beat(), "b", "c");
        passWithoutA(T.plusSeconds(1));

        assertThat(cluster.last(NodeFenced.class)).isEqualTo(without.last(NodeFenced.class));
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 30", "RESTARTING, 120", "DISK_HANGS, 1"})
    void v7ThePromisesEndAfterTheStatedTimeAndTheFenceFollows(ServicesState state, int seconds) {
        services = state;
        passWithoutA(ofSeconds(seconds), "b", "c");
        assertThat(cluster.events(PromisesEnded.class)).isEmpty();

        passWithoutA(ofSeconds(2), "b", "c");
        assertThat(cluster.events(PromisesEnded.class)).hasSize(1);
        assertThat(livenessOfA()).isEqualTo(Liveness.SUSPECT);

        passWithoutA(T, "b", "c");
        assertThat(livenessOfA()).isEqualTo(Liveness.FENCED);
        assertThat(cluster.events(PromisesEnded.class)).hasSize(1);
    }

    @Test
    void v7AStallOfTheLogDoesNotCount() {
        passWithoutA(ofSeconds(5), "b", "c");
        cluster.silenceFor(Duration.ofMinutes(10));
        passWithoutA(ofSeconds(20), "b", "c");

        assertThat(cluster.events(PromisesEnded.class)).isEmpty();
        assertThat(livenessOfA()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void v7PromisesDoNotEndWhileNoFenceIsPossible() {
        passWithoutA(ofSeconds(1), "b");
        cluster.crash("c");
        passWithoutA(Duration.ofMinutes(3), "b");

        assertThat(cluster.events(PromisesEnded.class)).isEmpty();
    }

    @Test
    void v7AHeartbeatBringsThePromisesBack() {
        passWithoutA(ofSeconds(33), "b", "c");
        assertThat(PromiseRules.isRefused(cluster.node("a"))).isTrue();

        cluster.beat("a");

        assertThat(PromiseRules.isRefused(cluster.node("a"))).isFalse();
    }

    @Test
    void theStatedLossIncludesTheTimeOnPromises() {
        Duration lastBeat = cluster.node("a").sentAt();
        passWithoutA(ofSeconds(20), "c");
        passWithoutA(T.plusSeconds(1));

        assertThat(cluster.db().lastWriter().lastSentAt().minus(lastBeat)).isBetween(ofSeconds(19), ofSeconds(20));
    }

    @Test
    void theTimeOnPromisesCountsWhenTheNodeRebootsBeforeItIsFenced() {
        Duration lastBeat = cluster.node("a").sentAt();
        cluster.crash("b");
        passWithoutA(ofSeconds(20), "c");
        passWithoutA(T.plusSeconds(1));

        cluster.reboot("a");

        assertThat(cluster.events(NodeFenced.class)).isEmpty();
        assertThat(cluster.db().lastWriter().lastSentAt().minus(lastBeat)).isBetween(ofSeconds(19), ofSeconds(20));
    }

    @Test
    void aNodeThatJoinsAnewAfterAStallMayHaveWrittenUntilThen() {
        passWithoutA(ofSeconds(1), "b", "c");
        cluster.silenceFor(Duration.ofMinutes(10));

        cluster.restart("a");

        assertThat(cluster.db().lastWriter().lastSentAt())
                .isEqualTo(cluster.node("a").sentAt());
    }

    @Test
    void thatTimeIsUnknownIfItHasRebooted() {
        passWithoutA(ofSeconds(1), "b", "c");
        cluster.silenceFor(Duration.ofMinutes(10));

        cluster.reboot("a");

        assertThat(cluster.db().lastWriter().lastSentAt()).isNull();
    }

    @Test
    void aPersonCannotConfirmANodeAsOffWhileItsGuardIsHeard() {
        passWithoutA(ofSeconds(5), "c");
        assertThat(cluster.ask("admin", new ConfirmOff("a"), null).accepted()).isFalse();

        passWithoutA(ofSeconds(2));
        assertThat(cluster.ask("admin", new ConfirmOff("a"), null).accepted()).isTrue();
    }

    @Test
    void f2NoPowerIsCutWhileAGuardIsHeard() {
        new Devices(cluster).withOwnBmc("a");
        cluster.mark();

        passWithoutA(ofSeconds(15), "b");
        assertThat(cluster.events(FenceNode.class)).isEmpty();

        passWithoutA(ofSeconds(2));
        assertThat(cluster.events(FenceNode.class)).hasSize(1);
    }

    @Test
    void profileRapidNeedsRulesFourAndPromisesOnEveryNode() {
        cluster.read("cluster.settings", "cluster", cluster.settings(2, Timing.RAPID));
        assertThat(cluster.last(SettingsRefused.class).reason()).contains("failover of Kafka");

        cluster.read("operator.commands", "cluster", new RaiseRules(RulesVersion.V4, "admin"));
        cluster.read("cluster.settings", "cluster", cluster.settings(2, Timing.RAPID));
        assertThat(cluster.last(SettingsRefused.class).reason()).contains("the guard of a gets none");

        cluster.machines.values().forEach(machine -> machine.guard = new GuardReport(Map.of(), true, Map.of(), null));
        cluster.beatsFor(TIMING.beat());
        cluster.read("cluster.settings", "cluster", cluster.settings(2, Timing.RAPID));
        assertThat(cluster.state().settings().timing()).isEqualTo(Timing.RAPID);
    }
}
