package dev.holdfast.lab.bench.mirror;

import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.locks.LockSupport;

/** A client that commits one row after the other, over one connection for as long as that lasts. */
final class Committer implements AutoCloseable {
    private final String url;
    private final Duration pause;
    private final String table = "commits_" + System.nanoTime();
    private final BitSet acknowledged = new BitSet();
    private final Thread thread;
    private volatile boolean closed;
    private volatile int connections;
    private int next;
    private long answeredAt;
    private long longestNanos;

    /** Returns once it has committed. */
    Committer(String address, Duration pause) {
        this.url = "jdbc:postgresql://" + address + ":5432/postgres?user=shop&loginTimeout=5&socketTimeout=20";
        this.pause = pause;
        this.thread = Thread.ofPlatform().daemon().name("committer").start(this::run);
        awaitCommit();
        longestSilence();
    }

    private void run() {
        while (!closed) {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE IF NOT EXISTS " + table + " (id INTEGER)");
                connections++;
                while (!closed) {
                    statement.execute("INSERT INTO " + table + " VALUES (" + ++next + ")");
                    answered();
                    LockSupport.parkNanos(pause.toNanos());
                }
            } catch (SQLException away) {
                Waiting.pause(Duration.ofMillis(200));
            }
        }
    }

    private synchronized void answered() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - answeredAt);
        answeredAt = now;
        acknowledged.set(next);
    }

    synchronized int commits() {
        return acknowledged.cardinality();
    }

    int connections() {
        return connections;
    }

    void awaitCommit() {
        int before = commits();
        if (!Waiting.until(() -> commits() > before + 1, MirroredMachine.PATIENCE)) {
            throw Failure.failed("the machine takes no commit");
        }
    }

    /** In milliseconds, since this was last asked. */
    synchronized long longestSilence() {
        long millis = longestNanos / 1_000_000;
        longestNanos = 0;
        return millis;
    }

    /** Rows that were acknowledged, and are not there. */
    int lost() {
        awaitCommit();
        BitSet missing = new BitSet();
        synchronized (this) {
            missing.or(acknowledged);
        }
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet rows = connection.createStatement().executeQuery("SELECT id FROM " + table)) {
            while (rows.next()) {
                missing.clear(rows.getInt(1));
            }
            return missing.cardinality();
        } catch (SQLException failed) {
            throw Failure.failed("the rows cannot be read: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void close() {
        closed = true;
        Waiting.until(() -> !thread.isAlive(), MirroredMachine.PATIENCE);
    }
}
