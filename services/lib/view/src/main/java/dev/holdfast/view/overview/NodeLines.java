package dev.holdfast.view.overview;

import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Nodes as the log shows them. */
public final class NodeLines {

    private NodeLines() {}

    public static Listing<NodeState> listing(Overview overview) {
        return new Listing<NodeState>(node -> fields(overview, node))
                .column("NODE", NodeState::name)
                .column("STATE", node -> state(overview, node))
                .column("INCARNATION", node -> node.incarnation() == null ? null : node.incarnation().toString())
                .column("LAST BEAT", node -> lastBeat(overview, node.name()))
                .column("GUARD", NodeState::guardKind)
                .column("POOL", node -> pool(node, newest(overview, node)))
                .column("RUNNING", node -> running(runs(overview, node)))
                .column("ROLES", node -> String.join(", ", roles(overview, node)));
    }

    /** What a person needs to know. */
    public static Listing<NodeState> briefListing(Overview overview) {
        return new Listing<NodeState>(node -> fields(overview, node))
                .column("NODE", NodeState::name)
                .column("STATE", node -> state(overview, node))
                .column("DISK", node -> pool(node, newest(overview, node)))
                .column("GUESTS", node -> String.join(", ", runs(overview, node).keySet()));
    }

    /** The leading roles that its newest heartbeat names; none unless it is live. */
    private static List<String> roles(Overview overview, NodeState node) {
        return overview.beats().of(node.name())
                .filter(_ -> node.isLive() && overview.isCurrent())
                .map(found -> found.beat().roles())
                .map(NodeRoles::names)
                .orElse(List.of());
    }

    /**
     * The very newest beats have been read by nobody yet; then their place on the log says how fresh they are. What the others
     * say ends with their own newest beats: to that comes how old these are.
     */
    private static String lastBeat(Overview overview, String node) {
        LastBeats beats = overview.beats();
        return age(overview, node)
                .map(age -> Span.of(age) + " ago")
                .or(() -> beats.behind(node)
                        .map(behind -> behind == 0 ? "newest" : behind + (behind == 1 ? " beat" : " beats") + " ago"))
                .orElse(null);
    }

    /** How old its newest heartbeat is; empty if that cannot be told. */
    public static Optional<Duration> age(Overview overview, String node) {
        Duration all = overview.age();
        Optional<Duration> byOthers = overview.beats().age(node);
        return all == null || all.isZero() ? byOthers
                : byOthers.or(() -> overview.beats().of(node).map(beat -> Duration.ZERO)).map(all::plus);
    }

    private static String state(Overview overview, NodeState node) {
        String liveness = (node.isLive() && !overview.isCurrent() ? "was " : "") + node.liveness().word()
                + (overview.isOnPromises(node) ? ", on promises" : "")
                + (isVoter(overview, node) ? "" : ", no voter")
                + (overview.state().isGuestless(node.name()) ? ", only votes" : "")
                + (PowerWords.now(node) == null ? "" : ", " + PowerWords.now(node));
        if (node.whyNoGuests() == null) {
            return liveness;
        }
        // A path would make the table too wide, and the finding above it has the path.
        boolean isForItsDisk = node.closed() == null && node.poolVerdict().health().isFolder();
        return liveness + ", " + (isForItsDisk ? "takes no guests" : node.whyNoGuests());
    }

    /** Before there are settings nobody can tell. */
    private static boolean isVoter(Overview overview, NodeState node) {
        return overview.state().settings() == null || overview.state().isVoter(node.name());
    }

    /** The pool as the newest beat says, and what it was decided to be fit for. */
    private static String pool(NodeState node, PoolHealth newest) {
        if (node.poolStanding() == null || newest == null) {
            return null;
        }
        return node.poolStanding() + (newest.sizeBytes() == 0 ? "" : " " + newest.usedPercent() + " %");
    }

    /** Its pool as its newest heartbeat says; null if it has none. */
    public static PoolHealth newest(Overview overview, NodeState node) {
        return overview.beats().of(node.name()).map(found -> found.beat().pool()).orElse(node.pool());
    }

    private static Fields pool(PoolHealth pool, PoolStanding standing) {
        return pool == null ? null : Fields.of("name", pool.pool())
                .and("standing", standing)
                .and("state", pool.state())
                .and("sizeBytes", pool.sizeBytes())
                .and("usedBytes", pool.usedBytes())
                .and("usedPercent", pool.usedPercent())
                .and("errors", pool.errors())
                .and("scrubbedAt", pool.scrubbedAt())
                .and("detail", pool.detail());
    }

    private static List<Fields> filling(PoolHealth pool) {
        return pool == null ? List.of() : pool.fillingDisks().stream()
                .map(disk -> Fields.of("name", disk.name())
                        .and("sizeBytes", disk.sizeBytes())
                        .and("usedBytes", disk.usedBytes())
                        .and("fullInDays", disk.fullInDays() == 0 ? null : disk.fullInDays())
                        .and("uses", disk.uses().stream().map(use -> Fields.of("kind", use.kind()).and("bytes", use.bytes())).toList()))
                .toList();
    }

    /** As its newest beat says, unless nothing of that is known to run any more. */
    private static Map<String, Long> runs(Overview overview, NodeState node) {
        return node.mayRunWhatItNames() && overview.isCurrent()
                ? overview.beats().of(node.name()).map(beat -> beat.beat().running()).orElse(node.running())
                : Map.of();
    }

    private static String running(Map<String, Long> running) {
        return running.entrySet().stream()
                .map(guest -> guest.getKey() + " (epoch " + guest.getValue() + ")")
                .collect(Collectors.joining(", "));
    }

    /** Empty unless the node is live, and its guard exchanges promises. */
    private static Optional<GuardReport> guard(Overview overview, NodeState node) {
        return Optional.ofNullable(node.guard()).filter(_ -> node.isLive() && overview.isCurrent());
    }

    private static List<Fields> paths(GuardReport guard) {
        return guard.paths().entrySet().stream()
                .map(peer -> Fields.of("to", peer.getKey()).and("working", peer.getValue().working()).and("lost", peer.getValue().lost()))
                .toList();
    }

    public static Fields fields(Overview overview, NodeState node) {
        var beat = overview.beats().of(node.name());
        return Fields.of("node", node.name())
                .and("voter", isVoter(overview, node))
                .and("noGuests", overview.state().isGuestless(node.name()))
                .and("liveness", node.isLive() && !overview.isCurrent() ? "unknown" : node.liveness())
                .and("draining", node.draining())
                .and("maintenance", node.maintenance())
                .and("shutdown", node.shutdown())
                .and("incarnation", node.incarnation() == null ? null : node.incarnation().toString())
                .and("lastBeatOffset", beat.map(found -> found.offset()).orElse(node.lastOffset()))
                .and("lastBeatAgeMs", age(overview, node.name()).orElse(null))
                .and("guardKind", node.guardKind())
                .and("onPromises", overview.isOnPromises(node))
                .and("promised", guard(overview, node).map(GuardReport::covered).orElse(null))
                .and("paths", guard(overview, node).map(NodeLines::paths).orElse(List.of()))
                .and("whyNoGuests", node.whyNoGuests())
                .and("pool", pool(newest(overview, node), node.poolStanding()))
                .and("fillingDisks", filling(newest(overview, node)))
                .and("settingsVersion", beat.map(found -> found.beat().settingsVersion()).orElse(node.settingsVersion()))
                .and("roles", roles(overview, node))
                .and("power", PowerWords.fields(node))
                .and("running", runs(overview, node));
    }
}
