package dev.holdfast.core.decide.promise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.Machine;
import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.NodeEvent.PromisesEnded;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A cluster whose node a is silent. The guards of b and c are played by the product's own {@link GivenPromises}. */
@NullMarked
abstract class SilentNode {

    static final Duration T = Cluster.TIMING.silenceUntilFenced();

    Cluster cluster = withRules(Cluster.ofThree());
    final Map<String, GivenPromises> guards = new HashMap<>(Map.of("b", GivenPromises.NONE, "c", GivenPromises.NONE));
    final Set<String> deaf = new HashSet<>();
    final Set<String> notServing = new HashSet<>();
    final Map<String, String> silentTo = new HashMap<>();
    ServicesState services = ServicesState.RESTARTING;
    private ServingRuns serving = ServingRuns.NONE;
    private Duration lastPromise = Duration.ZERO;
    boolean isGuardOld;

    /** As which the guard asks, if the log has no heartbeat of it. */
    private @Nullable Incarnation unrecorded;

    private static Cluster withRules(Cluster cluster) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V5, "ann"));
        return cluster;
    }

    void runOnA(String name, @Nullable Duration maxDataLoss, String... replicas) {
        cluster.declare(Guests.namedOn(name, "a").with(GuestSpec::maxDataLoss, maxDataLoss));
        cluster.orders.carryOutAll();
        if (replicas.length > 0) {
            cluster.replicated(name, replicas);
        }
    }

    void runMirroredOnA() {
        cluster = withRules(MirroredCluster.withDisk(MirroredCluster.SMALL, Guests.PATIENT));
    }

    /** The guests of a end, and its guard asks as a newer incarnation, whose heartbeats the log has lost. */
    void beginUnrecorded(int reboots, int restarts) {
        Incarnation recorded = cluster.machine("a").incarnation;
        unrecorded = new Incarnation(recorded.boot() + reboots, recorded.k() + restarts);
        cluster.state().guestsOn("a").forEach(guest -> notServing.add(guest.name()));
        serving = ServingRuns.NONE;
    }

    private long epochOf(String guest) {
        return cluster.guest(guest).lastWriter().epoch();
    }

    /** The guard of a asks for so long, or until its lease is over. */
    void pass(int seconds) {
        cluster.crash("a");
        Duration end = cluster.world().plusSeconds(seconds);
        while (cluster.world().compareTo(end) < 0) {
            Duration clock = cluster.machine("a").clock(cluster.world());
            serving = serving.after(
                    cluster.state().guestsOn("a").stream()
                            .map(GuestState::name)
                            .filter(name -> !notServing.contains(name))
                            .map(this::epochOf)
                            .toList(),
                    clock);
            PromiseTimes times = PromiseTimes.of(Cluster.TIMING);
            Ask ask = new Ask(
                    unrecorded == null ? cluster.machine("a").incarnation : unrecorded,
                    cluster.world(),
                    times.span(),
                    times.duration(),
                    clock,
                    services,
                    true);
            guards.replaceAll((name, guard) -> report(name, deaf.contains(name) ? guard : hear(guard, ask)));
            cluster.beatsFor(Cluster.TIMING.beat());
        }
    }

    private GivenPromises hear(GivenPromises before, Ask ask) {
        GivenPromises guard = before.refusing(PromiseRules.isRefused(cluster.node("a")) ? Set.of("a") : Set.of());
        lastPromise = PromiseRules.isRefused(cluster.node("a")) ? lastPromise : cluster.world();
        if (cluster.world().minus(lastPromise).compareTo(Cluster.TIMING.lease()) >= 0) {
            return guard;
        }
        return (isGuardOld ? guard : guard.told("a", ask, serving, cluster.world())).asked("a", ask, cluster.world());
    }

    private GivenPromises report(String name, GivenPromises before) {
        Machine witness = cluster.machine(name);
        Duration sentAt = cluster.world().plus(Cluster.TIMING.beat());
        GivenPromises guard = before.beforeHeartbeat(
                new HeartbeatNotice(
                        witness.seq + 1, witness.ackedSeq, Cluster.TIMING.lease(), PromiseTimes.of(Cluster.TIMING)),
                sentAt);
        List<Long> silent = Optional.ofNullable(silentTo.get(name)).map(this::epochOf).stream()
                .toList();
        witness.guard = new GuardReport(guard.view(sentAt), true, Map.of(), null).with(Map.of("a", silent), 0);
        return guard;
    }

    void assertEndsAfter(int seconds) {
        pass(seconds - 1);
        assertThat(cluster.events(PromisesEnded.class)).isEmpty();
        pass(3);
        assertThat(cluster.events(PromisesEnded.class)).hasSize(1);
    }

    void assertKept() {
        pass(300);
        assertThat(cluster.events(PromisesEnded.class)).isEmpty();
    }

    void assertFailsOver(String... guests) {
        pass((int) T.toSeconds() + 1);
        assertThat(cluster.events(PromoteReplica.class))
                .extracting(PromoteReplica::guest)
                .containsExactlyInAnyOrder(guests);
    }

    List<Finding> findings() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO)).findings();
    }

    CommandAnswered endByHand(boolean force) {
        return cluster.ask("ann", new OperatorCommand.EndPromises("a", force), null);
    }
}
