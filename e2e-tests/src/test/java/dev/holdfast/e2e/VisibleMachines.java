package dev.holdfast.e2e;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.util.List;

/** Machines whose processes the test can see and signal, and whose links it can cut port by port. */
interface VisibleMachines extends Machines {

    /** None if the node is off. */
    List<NodeProcess> processes(String node);

    default List<NodeProcess> processes(String node, NodeProcess.Role role) {
        return processes(node).stream()
                .filter(process -> process.role() == role)
                .toList();
    }

    @Override
    default void signalServices(String node, String signal) {
        processes(node, NodeProcess.Role.NODE).forEach(services -> LocalMachines.signal(services, signal));
    }

    GuardClient connectToGuard(String node) throws IOException;

    /** Drops what one node sends to the other. */
    void cut(String from, String to);

    void cut(String from, String to, Traffic traffic);

    void heal(String from, String to, Traffic traffic);
}
