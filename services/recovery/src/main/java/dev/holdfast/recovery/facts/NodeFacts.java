package dev.holdfast.recovery.facts;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What recovery knows of its node for one incarnation.
 *
 * @param machine folder of the floor files
 * @param volumes the live volumes of guests here
 * @param run folder for the sockets of virtual machines
 * @param machineId id of the (virtual) machine that this node is on
 * @param logs folder for the guests' output
 * @param placeholders what stands for what in the commands of a guest that is started here
 * @param known a guest as the log shows it by now, with the specification in force; empty before that was read here
 * @param nodes all nodes as the log shows them by now
 * @param armed whether the guard is armed for this incarnation, which it is only while the lease is held
 */
public record NodeFacts(
        String node,
        Incarnation incarnation,
        Path machine,
        GuestVolumes volumes,
        Path run,
        String machineId,
        Path logs,
        Function<StartGuest, Placeholders> placeholders,
        Function<String, Optional<GuestState>> known,
        Supplier<Collection<NodeState>> nodes,
        BooleanSupplier armed) {

    /** The same node, which starts guests only while that holds too. */
    public NodeFacts onlyWhile(BooleanSupplier open) {
        return new NodeFacts(
                node, incarnation, machine, volumes, run, machineId, logs, placeholders, known, nodes,
                () -> open.getAsBoolean() && armed.getAsBoolean());
    }

    /** Where the output of a guest goes. */
    public Path logOf(String guest) {
        return logs.resolve("guest-" + guest + ".log").toAbsolutePath();
    }
}
