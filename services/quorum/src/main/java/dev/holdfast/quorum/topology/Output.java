package dev.holdfast.quorum.topology;

import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.PlanProgress;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.DeadLetter;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a step puts on one topic.
 *
 * @param records what is written, in order
 */
record Output(Topic topic, Function<Step, List<Outgoing>> records) {

    /**
     * A record to be written.
     *
     * @param key empty for none
     * @param body null removes what the key names
     */
    record Outgoing(String key, Record body) {}

    /** Everything the decision maker writes beside the journal. */
    static final List<Output> ALL = List.of(
            new Output(TopicCatalogue.CLUSTER_EVENTS, Output::events),
            new Output(TopicCatalogue.CLUSTER_STATE, Output::view),
            new Output(TopicCatalogue.GUEST_COMMANDS, step -> orders(step, GuestEvent.GuestCommand.class)),
            new Output(TopicCatalogue.REPLICA_COMMANDS, step -> orders(step, GuestEvent.ReplicaCommand.class)),
            new Output(TopicCatalogue.FENCE_COMMANDS, step -> orders(step, FenceEvent.PowerOrder.class)),
            new Output(TopicCatalogue.DEAD_LETTERS, Output::deadLetters));

    private static List<Outgoing> events(Step step) {
        return step.turn().decisions().stream()
                .map(decision -> new Outgoing(decision.event().entity(), decision))
                .toList();
    }

    /**
     * The present view is renewed by decisions and by reports, as of a replica; beats alone do not change it, or it
     * would be a second heartbeat log. The exceptions are a beat with news of its node's interfaces or disks, one at
     * which an open trouble goes or comes back, and one that changes what is known of a node's power or of its disarming.
     */
    private static List<Outgoing> view(Step step) {
        if (step.turn().decisions().isEmpty() && step.reading().input().heartbeatLog()
                && !changesInterfaces(step) && !changesDisks(step) && !changesFencing(step) && !changesDisarming(step)
                && gone(step.before()).equals(gone(step.turn().state()))) {
            return List.of();
        }
        List<Outgoing> changed = new ArrayList<>();
        changed.add(new Outgoing(StateKey.JOURNAL, step.journal().head()));
        Map<String, Record> entities = StateEntities.changed(step.before(), step.turn().state());
        if (step.reading().input().body() instanceof OperatorCommand command && command.seen() != null) {
            // Whoever is told to look again must find what was decided by, also what only heartbeats have changed.
            step.turn().state().nodes().forEach((name, node) -> entities.put(StateKey.node(name), node));
        }
        entities.forEach((key, entity) -> changed.add(new Outgoing(key, entity)));
        return changed;
    }

    private static boolean changesInterfaces(Step step) {
        return step.reading().input().body() instanceof Heartbeat beat
                && !step.before().node(beat.node()).interfaces().equals(step.turn().state().node(beat.node()).interfaces());
    }

    private static boolean changesDisks(Step step) {
        return step.reading().input().body() instanceof Heartbeat beat
                && !shown(step.before().node(beat.node()).pool()).equals(shown(step.turn().state().node(beat.node()).pool()));
    }

    private static List<Object> shown(PoolHealth pool) {
        return pool == null || pool.filling() == null ? List.of() : List.of(pool.usedPercent(), pool.detail(), pool.filling());
    }

    /** With one voter, new settings change no lease, so no decision shows that a node has taken them on. */
    private static boolean changesDisarming(Step step) {
        return (step.before().plans().disarming() != null || step.before().isAlone())
                && !PlanProgress.awaited(step.before()).equals(PlanProgress.awaited(step.turn().state()));
    }

    private static boolean changesFencing(Step step) {
        return step.turn().state().nodes().values().stream()
                .anyMatch(node -> node.fencing() != null && !node.fencing().equals(step.before().node(node.name()).fencing()));
    }

    private static List<TroubleId> gone(ClusterState state) {
        return state.attention().troubles().stream()
                .filter(trouble -> trouble.isOpen() && trouble.wellSince() != null)
                .map(Trouble::id)
                .toList();
    }

    private static List<Outgoing> orders(Step step, Class<? extends Event> kind) {
        return step.turn().decisions().stream()
                .map(Decision::event)
                .filter(kind::isInstance)
                .map(event -> new Outgoing(event.entity(), (Record) event))
                .toList();
    }

    private static List<Outgoing> deadLetters(Step step) {
        return step.reading().refused().stream()
                .map(refused -> DeadLetter.of("quorum", refused))
                .map(letter -> new Outgoing(letter.letterKey(), letter))
                .toList();
    }
}
