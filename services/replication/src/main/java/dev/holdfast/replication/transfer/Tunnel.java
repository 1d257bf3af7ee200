package dev.holdfast.replication.transfer;

import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.Route;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A connection between the replication of two nodes that was admitted as a replica is, and carries something else. */
public final class Tunnel implements Closeable {
    /** Both sides speak at least once a second. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(10);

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
    }

    private final Connection connection;
    private final StallWatch watch;
    private final DataInputStream in;
    private final DataOutputStream out;

    Tunnel(Connection connection) {
        this.connection = connection;
        this.watch = new StallWatch(connection, SILENCE_LIMIT);
        watch.waiting(false);
        this.in = new DataInputStream(new BufferedInputStream(new WatchedInput(connection.input(), watch), BUFFER));
        this.out = new DataOutputStream(new BufferedOutputStream(connection.output(), BUFFER));
    }

    /** @throws IOException with the target's reason if it refuses */
    public static Tunnel open(Route route, Request request, Duration within) throws IOException {
        Tunnel tunnel = new Tunnel(route.open(within));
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
