package dev.holdfast.replication.transfer;

import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpConnection;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A connection between the replication of two nodes that was admitted as a replica is, and carries something else. */
public final class Tunnel implements Closeable {
    /** Both sides speak at least once a second. */
    public static final Duration SILENCE_LIMIT = Duration.ofSeconds(10);

    private static final int BUFFER = 32 << 10;

    /** What it carries. */
    public enum Kind {
        MIRROR,
        MIGRATION,
        /** Nothing: the request itself repeats the last word of a live migration. */
        HANDOVER
    }

    /**
     * Asks for one. A release that does not know this refuses it as garbage.
     *
     * @param number the generation of a mirror, or the epoch of a migration's target
     */
    public record Request(Hello hello, Kind kind, long number) implements Opening {}

    /** The target's side. */
    public interface Taker {
        /** Takes none. */
        Taker NONE = (_, _) -> {
            throw new IOException("this node takes no mirrors");
        };

        /** Returns what serves it to its end, which is always run. From here on, whoever raises the floor has to end it. */
        Runnable take(Request request, Tunnel tunnel) throws IOException;

        /** If another process takes that new connection, what stands for it here: its request, and the way for the answer. */
        default Optional<Connection> handOver(TcpConnection arrived) throws IOException {
            return Optional.empty();
        }
    }

    private final Connection connection;
    private final StallWatch watch;
    private final DataInputStream in;
    private final DataOutputStream out;

    public Tunnel(Connection connection) {
        this.connection = connection;
        this.watch = new StallWatch(connection, SILENCE_LIMIT);
        watch.waiting(false);
        this.in = new DataInputStream(new BufferedInputStream(new WatchedInput(connection.input(), watch), BUFFER));
        this.out = new DataOutputStream(new BufferedOutputStream(connection.output(), BUFFER));
    }

    /** @throws IOException with the target's reason if it refuses */
    public static Tunnel open(Route route, Request request, Duration within) throws IOException {
        return open(route, request, within, SILENCE_LIMIT);
    }

    /** @param silenceLimit for the answer, and for what follows */
    public static Tunnel open(Route route, Request request, Duration within, Duration silenceLimit) throws IOException {
        Tunnel tunnel = new Tunnel(route.open(within));
        tunnel.watch.limit(silenceLimit);
        try {
            Wire.write(tunnel.out, request);
            if (Wire.readAnswer(tunnel.in) instanceof Answer.Refuse refuse) {
                throw new IOException(refuse.refusal().detail());
            }
            return tunnel;
        } catch (IOException failed) {
            tunnel.close();
            throw failed;
        }
    }

    /** Copies the request that a new connection begins with. */
    public static void copyRequest(InputStream from, OutputStream to) throws IOException {
        if (!(Wire.readOpening(new DataInputStream(from)) instanceof Request request)) {
            throw new IOException("it asks for no mirror");
        }
        Wire.write(new DataOutputStream(to), request);
    }

    /** Whether a connection without TLS that begins so asks for a mirror. */
    public static boolean asksForMirror(byte[] first) {
        try {
            return Wire.readOpening(new DataInputStream(new ByteArrayInputStream(first))) instanceof Request request
                    && request.kind() == Kind.MIRROR;
        } catch (IOException other) {
            return false;
        }
    }

    public Connection connection() {
        return connection;
    }

    /** While that holds, no silence of the other side ends it. */
    public void waitWhile(BooleanSupplier condition) {
        watch.waitWhile(condition);
    }

    public DataInputStream in() {
        return in;
    }

    public DataOutputStream out() {
        return out;
    }

    @Override
    public void close() {
        watch.close();
        connection.close();
    }
}
