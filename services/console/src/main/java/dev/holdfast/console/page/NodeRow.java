package dev.holdfast.console.page;

import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.overview.GuestPlace;
import dev.holdfast.view.overview.NodeLines;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node in a list.
 *
 * @param notes what else is to be said of it, such as "in maintenance"
 * @param heartbeat age of its newest one; null if that is not known
 * @param guests how many are bound to it
 * @param pool null if it has none, or its use is not known
 * @param version null if the node has not just reported one
 */
public record NodeRow(
        String name,
        State state,
        boolean live,
        String notes,
        Duration heartbeat,
        long guests,
        PoolHealth pool,
        String version) {

    private static final State ON_PROMISES = State.of("warn", "on promises");

    /** The guard has just said so, also on a page that is old otherwise. */
    private static final State BY_ITS_GUARD = new State("warn", ON_PROMISES.now(), ON_PROMISES.now());

    static NodeRow of(NodeState node, Situation situation) {
        Overview overview = situation.overview();
        PoolHealth pool = NodeLines.newest(overview, node);
        boolean votes = overview.state().settings() == null || overview.state().isVoter(node.name());
        // The very newest heartbeat has been read by no other node yet.
        Optional<Duration> heartbeat = overview.beats()
                .age(node.name())
                .or(() -> overview.beats()
                        .of(node.name())
                        .filter(_ -> node.isLive())
                        .map(_ -> Duration.ZERO));
        return new NodeRow(
                node.name(),
                situation.promised().byNode().containsKey(node.name())
                        ? BY_ITS_GUARD
                        : state(overview, node).in(situation),
                node.isLive(),
                Stream.of(
                                votes ? null : "no voter",
                                overview.state().isGuestless(node.name()) ? "only votes" : null,
                                PowerWords.now(node),
                                node.whyNoGuests())
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(", ")),
                heartbeat.map(situation::counted).orElse(null),
                overview.guests().stream()
                        .filter(guest -> node.name().equals(GuestPlace.of(guest).node()))
                        .count(),
                pool == null || pool.sizeBytes() == 0 ? null : pool,
                overview.versions().of(node.name()));
    }

    private static State state(Overview overview, NodeState node) {
        return switch (node.liveness()) {
            case LIVE -> State.of(node.whyNoGuests() == null && node.hasGuard() ? "ok" : "warn", "live");
            case ABSENT -> new State("off", "has not joined", "had not joined");
            case SUSPECT -> overview.isOnPromises(node) ? ON_PROMISES : State.of("warn", "silent");
            case LAPSED -> new State("bad", "lost its lease", "had lost its lease");
            case STOPPED -> State.of("off", "stopped");
            case FENCED -> State.of("bad", "fenced");
        };
    }
}
