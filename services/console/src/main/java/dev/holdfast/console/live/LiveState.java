package dev.holdfast.console.live;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.health.Finding;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.Versions;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.LastOutages.Outage;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** What is known of a cluster, and how old it is. One thread gives it batches; any thread may ask. */
final class LiveState implements Readings {

    static final String NO_DECISIONS = "The cluster has made no decisions yet: its quorum service is still starting.";
    static final String SILENT = "Nothing new arrives from the log: it stands still, or its brokers do not answer.";

    /** Longer than a usual failover of a broker. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(5);

    /** The first state waits so long for a fresh heartbeat and for what nodes report, so that it starts out right. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(3);

    /** Nodes are asked every few seconds. An older answer may be of a process that has ended. */
    private static final Duration VERSIONS_HOLD = Duration.ofSeconds(10);

    /** A round of questions to the guards takes up to 3 s. */
    private static final Duration PROMISES_HOLD = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    private final InstantSource wall;
    private final HeartbeatWatch watch = new HeartbeatWatch();
    private LogFold fold = new LogFold();
    private boolean isFolding = true;
    private volatile Known known;
    private volatile String fault = Reading.STARTING;
    /** Null until the nodes have been asked. */
    private volatile List<Finding> reported;

    private volatile Map<String, Outage> measured = Map.of();

    private volatile Asked asked = new Asked(Versions.UNKNOWN, 0);

    private volatile Promised promised = new Promised(PromisedGuests.NONE, 0);

    private record Promised(PromisedGuests guests, long at) {}

    private record Asked(Versions versions, long at) {}

    /**
     * @param firstAt when the log was read to its end for the first time
     * @param freshAt when the newest fresh heartbeat arrived that this state is known to be up to date with
     */
    private record Known(LogFold.Snapshot snapshot, long firstAt, OptionalLong freshAt, Secrets secrets) {}

    /** @param nanos the monotonic clock */
    LiveState(LongSupplier nanos, InstantSource wall) {
        this.nanos = nanos;
        this.wall = wall;
    }

    void take(Batch batch) {
        long now = nanos.getAsLong();
        if (batch.has(TopicCatalogue.NODE_HEARTBEATS)) {
            watch.arrived(now, batch.atEnd().contains(TopicCatalogue.NODE_HEARTBEATS));
        }
        fold.take(batch);
        if (!fold.isComplete() || !isFolding && batch.records().isEmpty()) {
            return;
        }
        isFolding = false;
        Optional<LogFold.Snapshot> snapshot = fold.snapshot();
        snapshot.ifPresent(read -> {
            OptionalLong before = known == null ? OptionalLong.empty() : known.freshAt();
            known = new Known(
                    read,
                    known == null ? now : known.firstAt(),
                    fold.isStateBehind() ? before : watch.freshAt(),
                    secrets(read));
        });
        fault = snapshot.isPresent() ? "" : NO_DECISIONS;
        isFolding = snapshot.isEmpty() || fold.isStateBehind();
    }

    /** Most batches hold only heartbeats, and leave state and events the same objects. */
    private Secrets secrets(LogFold.Snapshot read) {
        if (known != null
                && known.snapshot().state() == read.state()
                && known.snapshot().recent() == read.recent()) {
            return known.secrets();
        }
        return (known == null ? Secrets.NONE : known.secrets())
                .with(read.recent().decisions(), read.state());
    }

    /** The log will be read again from the start. Until that is complete, the last state stays, and grows old. */
    void lost(String problem) {
        fault = problem;
        fold = new LogFold();
        isFolding = true;
        watch.arrived(nanos.getAsLong(), false);
    }

    /** Whether the present reading of the log has reached the end. For the thread that gives the batches. */
    boolean isComplete() {
        return fold.isComplete();
    }

    Optional<LogFold.Snapshot> snapshot() {
        return Optional.ofNullable(known).map(Known::snapshot);
    }

    /** Whether a fresh heartbeat of this cluster has arrived after that reading of the monotonic clock. */
    boolean isHeardAfter(long moment) {
        Known last = known;
        return last != null && last.freshAt().isPresent() && last.freshAt().getAsLong() - moment > 0;
    }

    void report(List<Finding> findings) {
        reported = List.copyOf(findings);
    }

    void report(Versions versions) {
        asked = new Asked(versions, nanos.getAsLong());
    }

    void report(PromisedGuests guests) {
        promised = new Promised(guests, nanos.getAsLong());
    }

    /** An answer counts for a moment, and until the next heartbeat. */
    private PromisedGuests promised(long now) {
        Promised last = promised;
        return now - last.at() < PROMISES_HOLD.toNanos() && !isHeardAfter(last.at())
                ? last.guests()
                : PromisedGuests.NONE;
    }

    /** Outages with how long each guest was silent. */
    void measure(Map<String, Outage> outages) {
        measured = Map.copyOf(outages);
    }

    @Override
    public Reading now() {
        Known last = known;
        List<Finding> findings = reported;
        Asked answers = asked;
        String problem = fault;
        long now = nanos.getAsLong();
        Instant at = wall.instant();
        if (last == null || findings == null && now - last.firstAt() < FIRST_WAIT.toNanos()) {
            return new Reading(
                    at, null, List.of(), problem.isEmpty() ? Reading.STARTING : problem, Secrets.NONE, promised(now));
        }
        LogFold.Snapshot read = last.snapshot();
        Duration age = last.freshAt().isPresent()
                ? Duration.ofNanos(now - last.freshAt().getAsLong())
                : BeatTail.byClocks(read.newestBeatAt(), at, Duration.ofNanos(now - last.firstAt()));
        boolean isSilent = age == null || age.compareTo(SILENT_AFTER) >= 0;
        Overview overview = new Overview(
                read.state(),
                read.beats(),
                age,
                read.undecided(),
                outages(read),
                read.recent().failures(),
                findings == null ? List.of() : findings,
                now - answers.at() < VERSIONS_HOLD.toNanos() ? answers.versions() : Versions.UNKNOWN,
                PromisedGuests.NONE);
        return new Reading(
                at,
                overview,
                read.recent().events(),
                problem.isEmpty() && isSilent ? SILENT : problem,
                last.secrets(),
                promised(now));
    }

    private Map<String, Outage> outages(LogFold.Snapshot read) {
        Map<String, Outage> all = new HashMap<>(read.recent().outages());
        measured.forEach((guest, timed) -> all.computeIfPresent(
                guest, (_, newest) -> newest.recovered().equals(timed.recovered()) ? timed : newest));
        return all;
    }
}
