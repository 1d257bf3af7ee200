package dev.holdfast.backup.work;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.host.process.Priority;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on one order, in a thread of its own, and when to report of it. Only {@link BackupOrders} calls it, from one thread.
 *
 * <pre>
 * waiting --begin--> working --it ends, or hangs--> has a result
 * any --cancel--> cancelled
 * </pre>
 */
public final class Attempt {

    /** Well above restic's own limit, so that a silent target gets its own sentence. */
    public static final Duration HUNG_AFTER = Duration.ofMinutes(20);

    static final Duration WATCHED_EVERY = Duration.ofSeconds(2);
    static final Duration UNWATCHED_EVERY = Duration.ofSeconds(30);
    static final Duration RESULT_EVERY = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(Attempt.class);

    private final Assignment assignment;
    private final AtomicReference<BackupReport> result = new AtomicReference<>();
    private volatile BackupProgress progress;
    private volatile boolean cancelled;
    private Thread thread;
    private BackupProgress moved;
    private Duration movedAt;
    private Duration cancelledAt;
    private Duration reportedAt;
    private boolean resultReported;

    public Attempt(Assignment assignment) {
        this.assignment = assignment;
        this.progress = new BackupProgress(
                "waiting for another " + (kind() == BackupOrder.Kind.MAKE ? "backup" : "proof"), 0, 0);
    }

    public BackupOrder order() {
        return assignment.order();
    }

    public BackupOrder.Kind kind() {
        return order().kind();
    }

    public boolean isWaiting() {
        return thread == null && result.get() == null;
    }

    public boolean isAlive() {
        return thread != null && thread.isAlive();
    }

    /** Whether it still runs, though it was cancelled longer ago than that. */
    public boolean isStuck(Duration now, Duration after) {
        return isAlive() && cancelled && now.minus(cancelledAt).compareTo(after) >= 0;
    }

    public void begin(Work work, Duration now) {
        LOG.info(
                "backup=begun guest={} order={} kind={} target={}",
                assignment.guest(),
                order().number(),
                kind(),
                order().target());
        progress = new BackupProgress("starting", 0, 0);
        moved = progress;
        movedAt = now;
        thread = Thread.ofPlatform()
                .daemon()
                .name("backup-" + assignment.guest())
                .start(() -> run(work));
    }

    private void run(Work work) {
        Priority.lowerThread();
        try {
            end(work.carryOut(assignment, next -> progress = next));
        } catch (IOException | InterruptedException | RuntimeException | LinkageError failed) {
            fail(BackupFailure.Kind.OTHER, "Node " + order().node() + " could not do the work: " + failed);
        }
    }

    public void fail(BackupFailure.Kind kind, String reason) {
        end(assignment.failed(kind, reason));
    }

    private void end(BackupReport report) {
        if (!cancelled && result.compareAndSet(null, report)) {
            LOG.info("backup=ended guest={} order={} {}", assignment.guest(), order().number(), report.summary());
        }
    }

    public void cancel(Duration now, String why) {
        if (cancelled) {
            return;
        }
        cancelled = true;
        cancelledAt = now;
        if (thread != null && result.get() == null) {
            LOG.info("backup=cancelled guest={} order={} {}", assignment.guest(), order().number(), why);
        }
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Fails and cancels work that has not moved for {@link #HUNG_AFTER}. */
    public void endIfHung(Duration now) {
        if (thread == null || result.get() != null) {
            return;
        }
        BackupProgress present = progress;
        if (!present.equals(moved)) {
            moved = present;
            movedAt = now;
        } else if (now.minus(movedAt).compareTo(HUNG_AFTER) >= 0) {
            fail(
                    BackupFailure.Kind.OTHER,
                    "No progress for " + HUNG_AFTER.toMinutes() + " minutes at the step '" + present.step()
                            + "'. Check the disks of node " + order().node() + ".");
            cancel(now, "it hangs");
        }
    }

    /** The report that is due now. The result is repeated for as long as the order stands. */
    public Optional<BackupReport> dueReport(Duration now) {
        BackupReport ended = result.get();
        Duration underWayEvery = order().commandId() == null ? UNWATCHED_EVERY : WATCHED_EVERY;
        boolean isNews = reportedAt == null || ended != null && !resultReported;
        if (!isNews && now.minus(reportedAt).compareTo(ended == null ? underWayEvery : RESULT_EVERY) < 0) {
            return Optional.empty();
        }
        reportedAt = now;
        resultReported = ended != null;
        return Optional.of(ended == null ? assignment.underWay(progress) : ended);
    }
}
