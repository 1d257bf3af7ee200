package dev.holdfast.broker;

import dev.holdfast.core.node.Timing;
import dev.holdfast.host.disk.DiskProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import kafka.network.SocketServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes new connections at once while the disk of this broker hangs. Otherwise it accepts them and answers nothing, and each client
 * waits for a whole request timeout again and again before it asks another broker who leads: heartbeats and decisions wait meanwhile.
 */
final class ConnectionGate {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    /** These two together are request.timeout.ms: whoever comes back after its first timeout is turned away. */
    private static final Duration PROBE_EVERY = Duration.ofMillis(500);
    private static final Duration SHORTEST_LIMIT = Duration.ofSeconds(1);

    private final Path folder;
    private final Duration limit;
    private final int connectionsPerAddress;
    private volatile Thread thread;

    /**
     * @param timing a longer lease bears a slower disk
     * @param connectionsPerAddress max.connections.per.ip while the disk is well
     */
    ConnectionGate(Path folder, Timing timing, int connectionsPerAddress) {
        this.folder = folder;
        this.limit = Collections.max(List.of(SHORTEST_LIMIT, timing.slowDisk().dividedBy(3)));
        this.connectionsPerAddress = connectionsPerAddress;
    }

    /** To be called once they serve. */
    void watch(List<SocketServer> servers) {
        thread = Thread.ofPlatform().daemon().name("connection-gate").start(() -> run(servers));
    }

    private void run(List<SocketServer> servers) {
        try (DiskProbe disk = DiskProbe.of(folder, PROBE_EVERY)) {
            boolean closed = false;
            while (true) {
                Thread.sleep(LOOK);
                boolean hangs = disk.pending().compareTo(limit) > 0;
                if (hangs != closed) {
                    closed = hangs;
                    // The acceptor closes what is beyond this quota, on every listener (kafka.network.ConnectionQuotas.inc).
                    servers.forEach(server -> server.connectionQuotas().updateMaxConnectionsPerIp(hangs ? 0 : connectionsPerAddress));
                    LOG.warn("the disk of {} {}", folder, hangs ? "does not answer: the broker takes no connections" : "answers again");
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
