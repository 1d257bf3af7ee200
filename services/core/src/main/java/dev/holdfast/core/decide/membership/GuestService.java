package dev.holdfast.core.decide.membership;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whether a guest serves its clients while its node sends no heartbeats (rule V7). */
@NullMarked
public enum GuestService {
    SERVES,
    /** It is meant to be stopped, or the node has only the idle end of its live migration. */
    NOT_NEEDED,
    /** It does not run, and the node is still waited for. */
    PENDING,
    /** The same, for too long. */
    STALLED,
    /** The node's guard is of release 0.4, and the node was waited for long enough. */
    UNKNOWN,
    /** It was not answering when its node fell silent, and the node was waited for long enough. */
    UNCONFIRMED,
    /** The mirror's link may still work, on another network than the log. */
    WRITES_MAY_WAIT,
    WRITES_WAIT,
    /** It has just stopped serving, on a node that has long been silent. A failover would lose much, and the fault may pass. */
    INTERRUPTED,
    DISK_HANGS,
    DEAD_OR_CUT_OFF,
    SILENT;

    /** What a guest that may serve loses at most, unless a person decides. */
    public static final Duration MOST_LOSS = Duration.ofMinutes(2);

    /** How long services that restart are waited for. A guest that fails over then still loses less than 2 minutes. */
    public static final Duration WHILE_RESTARTING = Duration.ofSeconds(90);

    /** Why it needs a failover. */
    public Reason reason() {
        return switch (this) {
            case SERVES, NOT_NEEDED -> throw new IllegalStateException(this + " needs no failover");
            case STALLED, PENDING -> Reason.of("guest-stalled", "it does not run, and waits for its node");
            case UNKNOWN -> Reason.of("guard-too-old", "its guard is too old to say whether it serves");
            case UNCONFIRMED -> Reason.of("guest-unconfirmed", "it was not answering when its node fell silent");
            case WRITES_MAY_WAIT -> Reason.of("writes-may-wait", "its writes may wait for its mirror");
            case INTERRUPTED ->
                Reason.of("guest-interrupted", "it has just ended or lost its network, or its disk hangs");
            case WRITES_WAIT -> Reason.of("writes-wait", "its writes wait for its mirror");
            case DISK_HANGS -> Reason.of("guest-disk-hangs", "its disk hangs");
            case DEAD_OR_CUT_OFF -> Reason.of("dead-or-cut-off", "it has ended, or its network has no carrier");
            case SILENT -> Reason.of("silent-from-outside", "it does not answer the other nodes");
        };
    }

    /** Whether it is ended only if it can then start elsewhere. */
    public boolean mayServe() {
        return this == SERVES
                || this == UNKNOWN
                || this == UNCONFIRMED
                || this == WRITES_MAY_WAIT
                || this == INTERRUPTED;
    }

    /** Whether it is a reason to fence the node. */
    public boolean needsFailover() {
        return this != SERVES && this != NOT_NEEDED && this != PENDING;
    }

    /** Each guest that may run on the node, or cannot go on without it. */
    public static SortedMap<String, GuestService> on(ClusterState state, NodeState node) {
        SortedMap<String, GuestService> all = new TreeMap<>();
        state.guestsOn(node.name()).forEach(guest -> all.put(guest.name(), of(state, node, guest)));
        state.unsettledGuests().stream()
                .map(state.guests()::get)
                .filter(guest -> guest.runners().isEmpty())
                .filter(guest ->
                        guest.hasNewestVolumeOn(node.name()) || node.name().equals(guest.destination()))
                .forEach(guest -> all.put(guest.name(), of(state, node, guest)));
        all.values().removeIf(NOT_NEEDED::equals);
        return all;
    }

    private static GuestService of(ClusterState state, NodeState node, GuestState guest) {
        return of(state, node, guest, time -> PromiseRules.isSilentFor(state, node, time));
    }

    /** @param isSilentFor whether the node has been silent for so long */
    public static GuestService of(
            ClusterState state, NodeState node, GuestState guest, Predicate<Duration> isSilentFor) {
        if (!isNeeded(guest, node.name())) {
            return NOT_NEEDED;
        }
        ServicesState services = PromiseRules.servicesOf(state, node).orElse(ServicesState.RUNNING);
        boolean isOverdue = isSilentFor.test(timeout(services));
        Runner runner = activeRun(guest);
        ServingRuns serving = isSuperseded(state, node)
                ? ServingRuns.NONE
                : servingRuns(state, node).orElse(null);
        if (runner == null || serving != null && !serving.has(runner.epoch())) {
            return whenUnlisted(guest, isOverdue, isLateAndBrief(state, node, serving));
        }
        if (services == ServicesState.DISK_HANGS) {
            return isSilentFor.test(MOST_LOSS) ? INTERRUPTED : DISK_HANGS;
        }
        if (isSilent(state, node, guest, runner)) {
            return isLateAndBrief(state, node, serving) ? INTERRUPTED : SILENT;
        }
        return isOverdue ? whenOverdue(guest, services, serving != null) : SERVES;
    }

    /**
     * Whether the guard asks as an incarnation whose heartbeats the log has lost, and in which no run has ever served. Nothing of the
     * recorded incarnation runs then (rule R1).
     */
    private static boolean isSuperseded(ClusterState state, NodeState node) {
        return reports(state, node)
                .filter(HeardGuard::isHeard)
                .anyMatch(heard -> heard.isNewerThan(node.incarnation()) && ServingRuns.NONE.equals(heard.serving()));
    }

    private static GuestService whenUnlisted(GuestState guest, boolean isOverdue, boolean isLateAndBrief) {
        if (guest.phase() instanceof GuestPhase.Running) {
            return isLateAndBrief ? INTERRUPTED : DEAD_OR_CUT_OFF;
        }
        // A planned stop or move may be under way, which loses nothing if the node comes back.
        return isOverdue ? STALLED : PENDING;
    }

    /** Whether what the guard says of its guests has changed a short time ago, and long after the last heartbeat. */
    private static boolean isLateAndBrief(ClusterState state, NodeState node, @Nullable ServingRuns serving) {
        return serving != null
                && serving.since().minus(node.sentAt()).compareTo(MOST_LOSS) > 0
                && PromiseRules.lastHeardAt(state, node).minus(serving.since()).compareTo(MOST_LOSS) < 0;
    }

    /** Whether the guest's node is silent, and its guard says that the guest serves. */
    public static boolean servesOnPromises(ClusterState state, GuestState guest, Runner runner) {
        NodeState node = state.node(runner.node());
        return state.hasRules(RulesVersion.V5)
                && node.liveness() == Liveness.SUSPECT
                && !node.promisesEnded()
                && PromiseRules.servicesOf(state, node).isPresent()
                && servingRuns(state, node).isPresent()
                && of(state, node, guest) == SERVES;
    }

    private static Duration timeout(ServicesState services) {
        return services == ServicesState.RESTARTING ? WHILE_RESTARTING : PromiseRules.limit(services);
    }

    /** Rules M1 and M2: no write is done without the node's process, and none without the mirror until the log has ended that. */
    private static GuestService whenOverdue(GuestState guest, ServicesState services, boolean isListed) {
        if (services == ServicesState.RESTARTING && hasMirror(guest)) {
            return WRITES_WAIT;
        }
        if (guest.completeMirror().isPresent()) {
            return WRITES_MAY_WAIT;
        }
        boolean wasAnswering = guest.phase() instanceof GuestPhase.Running running && running.answering();
        if (!wasAnswering && guest.supervised().maintenance() == null) {
            return UNCONFIRMED;
        }
        return isListed ? SERVES : UNKNOWN;
    }

    /** Whether it matters to the guest that it runs on that node. */
    public static boolean isNeeded(GuestState guest, String node) {
        boolean isIgnored = guest.requested() == RequestedState.IGNORED && guest.mayRunOn(node);
        return (guest.isWanted() || isIgnored) && !guest.isPassiveOn(node);
    }

    /** Null unless a run of it may be serving. */
    private static @Nullable Runner activeRun(GuestState guest) {
        return switch (guest.phase()) {
            case GuestPhase.Starting starting -> starting.runner();
            case GuestPhase.Running running -> running.runner();
            case GuestPhase.Stopping stopping -> stopping.failing() ? null : stopping.runner();
            case GuestPhase.Idle _,
                    GuestPhase.Promoting _,
                    GuestPhase.Promoted _,
                    GuestPhase.Handing _,
                    GuestPhase.Errored _ -> null;
        };
    }

    private static boolean isSilent(ClusterState state, NodeState node, GuestState guest, Runner runner) {
        long witnesses = reports(state, node)
                .filter(heard -> heard.silent().contains(runner.epoch()))
                .count();
        return witnesses >= Majority.WITNESSES && guest.supervised().maintenance() == null;
    }

    private static boolean hasMirror(GuestState guest) {
        return guest.mirror() != null
                && guest.mirror().takesWrites()
                && guest.lastWriter() != null
                && guest.lastWriter().epoch() == guest.mirror().epoch();
    }

    private static Stream<HeardGuard> reports(ClusterState state, NodeState node) {
        return state.nodes().values().stream()
                .filter(NodeState::isLive)
                .flatMap(witness -> Stream.ofNullable(PromiseRules.heardBy(witness, node.name())));
    }

    /** The newest word of the node's guard on its guests, also if that guard is no longer heard. */
    public static Optional<ServingRuns> servingRuns(ClusterState state, NodeState node) {
        return reports(state, node)
                .filter(heard -> heard.serving() != null)
                // A witness that has lost its paths still has the word of an earlier incarnation.
                .filter(heard ->
                        heard.incarnation() == null || heard.incarnation().equals(node.incarnation()))
                .map(HeardGuard::serving)
                .max(Comparator.comparing(ServingRuns::since));
    }

    /**
     * Until when a run counts as having written, if its node's guard was heard until then. For a run that no client could reach, up to
     * one lease is left out, as it is for a node that no guard hears.
     */
    public static Duration wroteUntil(ClusterState state, NodeState node, Runner runner, Duration heardUntil) {
        return servingRuns(state, node)
                .filter(serving -> state.hasRules(RulesVersion.V5) && !serving.has(runner.epoch()))
                .map(serving ->
                        Collections.max(List.of(node.sentAt(), serving.since(), heardUntil.minus(node.silence()))))
                .filter(until -> until.compareTo(heardUntil) < 0)
                .orElse(heardUntil);
    }

    /** Whether the node is cut off from the log and from all clients, and has been given up for that. */
    public static boolean isCutOff(ClusterState state, NodeState node) {
        return state.hasRules(RulesVersion.V5)
                && node.promisesEnded()
                && PromiseRules.servicesOf(state, node).equals(Optional.of(ServicesState.RUNNING))
                && servingRuns(state, node)
                        .filter(serving -> serving.epochs().isEmpty())
                        .isPresent();
    }
}
