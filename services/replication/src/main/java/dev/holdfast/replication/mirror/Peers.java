package dev.holdfast.replication.mirror;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The other nodes, as the log shows them, and the ways to them.
 *
 * @param bytesPerSecond this node's limit; it holds for the memory of machines, and not for their mirrors
 */
public record Peers(
        Supplier<Collection<NodeState>> nodes,
        Supplier<Collection<GuestState>> guests,
        Function<String, Route> routes,
        Function<String, MirrorRoute> mirrorRoutes,
        Duration connectLimit,
        long bytesPerSecond) {
    Tunnel open(StartGuest run, String node, Incarnation incarnation, String snapshot, Tunnel.Kind kind, long number)
            throws IOException {
        Hello hello = new Hello(
                run.guest(),
                run.epoch(),
                run.node(),
                run.incarnation(),
                node,
                incarnation,
                snapshot,
                List.of(),
                Optional.empty(),
                run.spec().storageName());
        return Tunnel.open(routes.apply(node), new Tunnel.Request(hello, kind, number), connectLimit);
    }
}
