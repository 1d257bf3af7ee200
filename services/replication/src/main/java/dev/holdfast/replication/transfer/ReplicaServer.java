package dev.holdfast.replication.transfer;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.messaging.security.ConnectionPlaces;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.PipeRoute;
import dev.holdfast.replication.transport.TcpConnection;
import dev.holdfast.storage.promotion.NewerReplica;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** The target's side: takes connections of owners, by socket or from within this process, one thread each. */
public final class ReplicaServer implements PipeRoute.Taker, AutoCloseable {

    private static final int MAX_CONNECTIONS = 64;
    private static final int MOST_UNPROVEN = 96;
    private static final Duration FIRST_BYTES_WITHIN = Duration.ofSeconds(1);
    /** The mirror process shakes hands with those, so they cannot be cut from here. The node itself takes any more. */
    private static final int MOST_HANDED_OVER = 40;
    private static final Duration OUT_OF_FILES_PAUSE = Duration.ofMillis(200);

    /**
     * @param address to listen on; port 0 for any free one
     * @param node name of this node
     * @param incarnation of this node
     * @param stallLimit a connection on which nothing moves for this long is cut; more than 0
     */
    public record Config(InetSocketAddress address, String node, Incarnation incarnation, Duration stallLimit, Admission admission) {

        public static final int DEFAULT_PORT = 19094;

        /** One that takes copies from anyone. */
        public Config(InetSocketAddress address, String node, Incarnation incarnation, Duration stallLimit) {
            this(address, node, incarnation, stallLimit, Admission.ANYONE);
        }

        public Config {
            if (!stallLimit.isPositive()) {
                throw new IllegalArgumentException("stallLimit " + stallLimit.toMillis() + " ms: must be more than 0");
            }
        }
    }

    private final Config config;
    private final Function<Connection, Receiver> receivers;
    private final Tunnel.Taker tunnels;
    private final Consumer<ReceiveEvent> events;
    private final ServerSocket listening;
    private final Semaphore free = new Semaphore(MAX_CONNECTIONS);
    private final ConnectionPlaces unproven = new ConnectionPlaces(MOST_UNPROVEN);
    private final Semaphore handOvers = new Semaphore(MOST_HANDED_OVER);
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    private ReplicaServer(Config config, Function<Connection, Receiver> receivers, Tunnel.Taker tunnels, Consumer<ReceiveEvent> events)
            throws IOException {
        this.tunnels = tunnels;
        this.config = config;
        this.receivers = receivers;
        this.events = events;
        this.listening = new ServerSocket();
        listening.setReuseAddress(true);
        listening.bind(config.address());
    }

    /** One that takes replicas alone. */
    public static ReplicaServer start(
            Config config,
            VolumeDriver driver,
            ReplicaFloors floors,
            InFlightReceives receives,
            Consumer<ReceiveEvent> events)
            throws IOException {
        return start(config, driver, floors, receives, Tunnel.Taker.NONE, events);
    }

    /**
     * Listens from now on.
     *
     * @param receives shared with the promotions of this node, which kill what is in it
     * @param events called from many threads
     * @throws IOException if the address cannot be bound
     */
    public static ReplicaServer start(
            Config config,
            VolumeDriver driver,
            ReplicaFloors floors,
            InFlightReceives receives,
            Tunnel.Taker tunnels,
            Consumer<ReceiveEvent> events)
            throws IOException {
        NewerReplica newer = new NewerReplica(driver);
        ReplicaServer server = new ReplicaServer(
                config, from -> new Receiver(config, driver, newer, floors, receives, tunnels, events, from), tunnels, events);
        // Not a virtual one: once in some hundred closes, JDK 25 then leaves the socket open to connections nobody takes.
        Thread.ofPlatform().daemon().name("replica-server").start(server::accept);
        return server;
    }

    /** The port it listens on. */
    public int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                serve(TcpConnection.of(listening.accept()));
            } catch (SocketException closed) {
                // Either closed, or one connection was gone before it was taken.
            } catch (IOException e) {
                events.accept(new ReceiveEvent.Refused(
                        "nobody", new Refusal(Refusal.Reason.IO, "cannot accept a connection: " + e.getMessage())));
                LockSupport.parkNanos(OUT_OF_FILES_PAUSE.toNanos());
            }
        }
    }

    @Override
    public void take(Connection connection) throws IOException {
        if (listening.isClosed()) {
            throw new IOException("the replica server of " + config.node() + " is closed");
        }
        serve(connection);
    }

    private void serve(Connection connection) {
        connections.add(connection);
        Visit visit = new Visit(unproven.take(connection.name().replaceFirst(":\\d+$", ""), connection::close));
        // Not a virtual one: it writes to a command or a disk, and would need another thread for each write.
        Thread.ofPlatform().daemon().name("receive").start(() -> {
            try (connection; Connection accepted = visit.open(connection)) {
                receivers.apply(accepted).run(visit::admit);
            } catch (IOException noHandshake) {
                events.accept(new ReceiveEvent.Refused(
                        connection.name(), new Refusal(Refusal.Reason.GARBAGE, "TLS: " + noHandshake.getMessage())));
            } finally {
                connections.remove(connection);
                visit.end();
            }
        });
    }

    /** The places that one connection holds. It counts as a transfer only after its hello was believed. */
    private final class Visit {
        private final ConnectionPlaces.Place place;
        private boolean isHandedOver;
        private boolean isAdmitted;

        Visit(ConnectionPlaces.Place place) {
            this.place = place;
        }

        Connection open(Connection arrived) throws IOException {
            if (arrived instanceof TcpConnection tcp && tcp.peek(FIRST_BYTES_WITHIN).length > 0 && handOvers.tryAcquire()) {
                isHandedOver = true;
                Optional<Connection> handed = tunnels.handOver(tcp);
                if (handed.isPresent()) {
                    return handed.get();
                }
                endHandOver();
            }
            return config.admission().accept(arrived);
        }

        boolean admit() {
            place.proven();
            endHandOver();
            isAdmitted = free.tryAcquire();
            return isAdmitted;
        }

        private void endHandOver() {
            if (isHandedOver) {
                isHandedOver = false;
                handOvers.release();
            }
        }

        void end() {
            place.close();
            endHandOver();
            if (isAdmitted) {
                free.release();
            }
        }
    }

    /** Stops listening and cuts every connection. Receives end on their own soon after. */
    @Override
    public void close() throws IOException {
        listening.close();
        connections.forEach(Connection::close);
    }
}
