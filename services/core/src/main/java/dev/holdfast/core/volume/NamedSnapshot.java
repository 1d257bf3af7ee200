package dev.holdfast.core.volume;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot that a person took. Retention keeps it until it is deleted.
 *
 * @param command the id under which its node was asked for it
 * @param beforeUpdate whether a rollback to it is offered if the guest does not answer after its maintenance
 * @param snapshot null while it is being taken
 * @param nodes that have reported that they hold it
 */
public record NamedSnapshot(
        String name,
        String command,
        String who,
        Instant at,
        boolean beforeUpdate,
        Snapshot snapshot,
        List<String> nodes) {

    /** Begins {@link #command}: nodes know by it that retention has to wait. */
    public static final String ORDER = "snapshot:";

    /** Of one guest. */
    public static final int MOST = 32;

    public NamedSnapshot {
        nodes = nodes.stream().distinct().sorted().toList();
    }

    public boolean isTaken() {
        return snapshot != null;
    }

    public NamedSnapshot heldBy(Snapshot taken, Stream<String> holders) {
        return new NamedSnapshot(name, command, who, at, beforeUpdate, taken, holders.toList());
    }

    public NamedSnapshot afterUpdate() {
        return new NamedSnapshot(name, command, who, at, false, snapshot, nodes);
    }
}
