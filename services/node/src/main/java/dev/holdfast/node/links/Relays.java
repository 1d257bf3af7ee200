package dev.holdfast.node.links;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** All links between the nodes of one cluster: a listener per ordered pair and port, and what passes through them. */
final class Relays {
    /** A command that runs in a node may log in with a password. */
    private static final List<Integer> TCP_PORTS = Stream.concat(Ports.ALL.stream(), Stream.of(Ports.USERS)).toList();

    /** Every port that is relayed. */
    static final List<Integer> PORTS = Stream.concat(TCP_PORTS.stream(), Stream.of(Ports.GUARD)).toList();

    private final RelayLoop loop;
    private final DatagramRelays datagrams;
    private final Faults faults = new Faults();
    private final List<Direction> directions = new ArrayList<>();
    private final List<RelayListener> listeners = new ArrayList<>();
    private final Set<RelayedConnection> connections = new HashSet<>();

    /** Listens everywhere. @throws IOException naming the address if one is in use */
    Relays(ClusterConfig cluster, RelayLoop loop) throws IOException {
        this.loop = loop;
        this.datagrams = new DatagramRelays(loop, faults);
        extend(cluster);
    }

    /**
     * Listens for nodes that were added; those that were removed are left as they are. On the loop's thread, or before it
     * starts.
     *
     * @throws IOException naming the address if one is in use
     */
    void extend(ClusterConfig cluster) throws IOException {
        InetAddress plugSource = InetAddress.getByName(cluster.net().relaysOwn());
        for (Direction direction : directions(cluster)) {
            if (!directions.contains(direction)) {
                for (int port : TCP_PORTS) {
                    listeners.add(listener(cluster.net(), direction, port, plugSource));
                }
                datagrams.listen(cluster.net(), direction);
                directions.add(direction);
            }
        }
    }

    private RelayListener listener(Net net, Direction direction, int port, InetAddress plugSource) throws IOException {
        return new RelayListener(this, direction,
                new InetSocketAddress(net.relay(direction.from(), direction.to()), port),
                new InetSocketAddress(net.real(direction.to()), port), plugSource);
    }

    /** Every ordered pair, in the order of the nodes. */
    List<Direction> directions() {
        return List.copyOf(directions);
    }

    RelayLoop loop() {
        return loop;
    }

    Faults faults() {
        return faults;
    }

    int connectionCount() {
        return connections.size();
    }

    void remember(RelayedConnection connection) {
        if (connection.isOpen()) {
            connections.add(connection);
        }
    }

    void forget(RelayedConnection connection) {
        connections.remove(connection);
    }

    void cut(Direction direction, List<Integer> ports) {
        faults.cut(direction, ports);
        connections.stream().filter(connection -> ports.contains(connection.port()))
                .flatMap(connection -> connection.flows().stream())
                .filter(flow -> flow.direction().equals(direction))
                .forEach(Flow::cut);
        admit(direction);
        admit(direction.opposite());
    }

    /** Ends every cut of a direction, and its delay. */
    void heal(Direction direction) {
        faults.delay(direction, Duration.ZERO);
        heal(direction, PORTS);
    }

    void heal(Direction direction, List<Integer> ports) {
        faults.heal(direction, ports);
        admit(direction);
        admit(direction.opposite());
        List.copyOf(connections).stream()
                .filter(connection -> faults.canConnect(direction, connection.port()))
                .filter(connection -> connection.flows().stream().anyMatch(flow -> flow.direction().equals(direction)))
                .forEach(RelayedConnection::resetIfLost);
    }

    private void admit(Direction direction) {
        try {
            for (RelayListener listener : listeners) {
                if (listener.direction().equals(direction)) {
                    listener.admit(faults.canConnect(direction, listener.port()));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot change the listeners " + direction, failed);
        }
    }

    private static List<Direction> directions(ClusterConfig cluster) {
        List<Integer> ids = cluster.nodes().stream().map(cluster::idOf).toList();
        return ids.stream()
                .flatMap(from -> ids.stream().filter(to -> !to.equals(from)).map(to -> new Direction(from, to)))
                .toList();
    }
}
