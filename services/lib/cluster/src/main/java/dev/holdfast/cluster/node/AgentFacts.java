package dev.holdfast.cluster.node;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.host.process.JavaProgram;
import java.nio.file.Path;
import java.util.List;

/**
 * What an agent knows of its machine before it has read anything of the log.
 *
 * @param clusterId Kafka's id of the cluster it is a node of
 * @param node name of the node
 * @param address IPv4 address that the node listens on
 * @param machineId id of the (virtual) machine: the node is bound to it
 * @param bootId id of the present boot of the (virtual) machine
 * @param machine folder of incarnation and floor files
 * @param run folder that names the guard's endpoint
 * @param logs folder for the guests' output
 * @param holdfastLib folder of Holdfast's jars
 * @param allowedPrograms the only programs that it runs for guests; null for any
 */
public record AgentFacts(
        String clusterId, String node, String address, String machineId, String bootId, Path machine,
        Path run, Path logs, Path holdfastLib, List<String> allowedPrograms) {

    /**
     * What stands for what in the commands of a guest that is started here.
     *
     * @param live its live volume
     */
    public Placeholders placeholders(StartGuest start, Path live) {
        GuestSpec spec = start.spec();
        // Not the kernel's name for the program of this process: that ends in " (deleted)" once Java was updated.
        return new Placeholders(
                spec.name(), live.toString(), spec.address() == null ? address : spec.address(),
                spec.port(), node, start.epoch(), JavaProgram.ofThisProcess().java().toString(),
                holdfastLib.toAbsolutePath().toString(), allowedPrograms);
    }
}
