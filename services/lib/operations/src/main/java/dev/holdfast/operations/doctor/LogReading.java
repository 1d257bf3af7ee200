package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.LastFailures;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.JournalEnd;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * All that the log and the brokers say, read within some seconds.
 *
 * @param age since the newest beat; null if that cannot be told
 * @param failures per guest that does not answer, why it failed last
 * @param decidedBefore offset of the newest beat that was journalled, with what was decided on it, when the reading
 *     began
 * @param writtenBefore offset of the newest beat then
 * @param decidedAfter as {@code decidedBefore}, some seconds later
 */
record LogReading(
        ClusterState state, BeatHistory beats, Duration age, Map<String, HealthFacts.Failure> failures,
        Map<String, ClockRate> byThisMachine, long decidedBefore, long writtenBefore, long decidedAfter, List<Check> topics) {

    private static final Duration WATCHED = Duration.ofSeconds(3);

    /** Newest events that are searched for why guests failed. */
    private static final long EVENTS = 500;

    /** @throws Failure if the log does not answer, or nothing was ever decided */
    static LogReading of(ClusterAccess access, ClusterConfig config) {
        try (BeatTail newest = BeatTail.open(access)) {
            return of(access, config, newest);
        }
    }

    private static LogReading of(ClusterAccess access, ClusterConfig config, BeatTail newest) {
        FutureTask<Map<String, ClockRate>> watch = new FutureTask<>(() -> ClockWatch.follow(access, WATCHED));
        Thread.ofPlatform().daemon().name("doctor-clocks").start(watch);
        ClusterState state = new StateReader(access).read()
                .map(PresentState::state)
                .filter(present -> present.settings() != null)
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decisions yet"));
        BeatHistory beats = BeatHistory.read(access);
        long before = JournalEnd.newestBeat(access);
        List<Check> topics = new ArrayList<>(TopicChecks.of(access));
        topics.addAll(RetentionChecks.of(access, config));
        topics.addAll(DateChecks.of(access, config.nodes().size(), state));
        Map<String, ClockRate> rates = outcome(watch);
        long after = caughtUp(access, before, beats.end());
        return new LogReading(state, beats, newest.age(), failures(access), rates, before, beats.end(), after, topics);
    }

    private static Map<String, HealthFacts.Failure> failures(ClusterAccess access) {
        LastFailures failures = new LastFailures();
        try (Timeline timeline = Timeline.fromLast(access, EVENTS)) {
            timeline.readToEnd().forEach(occurrence -> {
                if (occurrence instanceof Occurrence.Decided decided) {
                    failures.see(decided.decision().event());
                }
            });
        }
        return failures.all();
    }

    /** Given some seconds: a commit may be under way, or on its way to another node. */
    private static long caughtUp(ClusterAccess access, long before, long written) {
        long[] after = {before};
        Waiting.until(() -> (after[0] = JournalEnd.newestBeat(access)) > before && after[0] >= written, WATCHED);
        return after[0];
    }

    private static <T> T outcome(FutureTask<T> task) {
        try {
            return task.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Failure why ? why : new IllegalStateException(failed.getCause());
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    List<Check> checks() {
        List<Check> checks = new ArrayList<>(topics);
        checks.addAll(new LogChecks(state, beats, byThisMachine, age, failures).all());
        return checks;
    }

    /**
     * Whether what was written when the reading began is decided upon by now, which is some seconds later.
     *
     * @param active nodes that say that they decide
     */
    Check decisions(List<String> active) {
        String by = active.isEmpty() ? "no node reports that it makes decisions" : String.join(" and ", active)
                + (active.size() == 1 ? " makes the decisions" : " each report that they make decisions");
        String measured = by + "; " + (decidedAfter - decidedBefore) + " heartbeats processed and journalled during the check, "
                + Math.max(0, writtenBefore - decidedAfter) + " older ones still waiting";
        String limit = "one node makes decisions, no heartbeats waiting";
        if (decidedAfter <= decidedBefore || decidedAfter < writtenBefore) {
            return Check.fail("decisions", Check.CLUSTER, measured, limit,
                    "make sure that a majority of brokers is running. GET /quorum on each node shows the state of its quorum service");
        }
        return Check.of(active.size() == 1 ? Verdict.OK : Verdict.WARN, "decisions", Check.CLUSTER, measured, limit,
                "another node may be taking over. Run doctor again. GET /quorum on each node shows the state of its quorum service");
    }
}
