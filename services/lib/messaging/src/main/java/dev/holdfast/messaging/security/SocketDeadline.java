package dev.holdfast.messaging.security;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/** Cuts a connection unless this is closed in time. A socket's own timeout begins anew with each byte. */
public final class SocketDeadline implements AutoCloseable {

    private final Thread timer;
    private volatile boolean passed;

    public SocketDeadline(Closeable connection, Duration within) {
        timer = Thread.ofVirtual().name("socket-deadline").start(() -> {
            try {
                Thread.sleep(within);
                passed = true;
                cut(connection);
            } catch (InterruptedException inTime) {
                // Nothing to cut.
            }
        });
    }

    static void cut(Closeable connection) {
        try {
            connection.close();
        } catch (IOException failed) {
            // It is closed as far as it can be.
        }
    }

    boolean hasPassed() {
        return passed;
    }

    @Override
    public void close() {
        timer.interrupt();
    }
}
