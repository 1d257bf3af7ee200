package dev.holdfast.replication.mirror;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Does work in a thread of its own, so that the caller can stop waiting for it. */
@NullMarked
final class SlowWork {

    private static final long POLL_MILLIS = 100;

    interface Work {
        void run() throws IOException;
    }

    interface Watch {
        /** Null while the caller can wait. */
        @Nullable
        String reasonToLeave() throws IOException;
    }

    private SlowWork() {}

    /** @throws IOException also with the reason to leave. The work then goes on to its end. */
    static void await(Work work, Watch watch) throws IOException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        Thread.ofPlatform().daemon().name("mirror-work").start(task);
        while (!isDone(task)) {
            String reason = watch.reasonToLeave();
            if (reason != null) {
                throw new IOException("its present mirror has failed meanwhile: " + reason);
            }
        }
    }

    private static boolean isDone(FutureTask<Boolean> task) throws IOException {
        try {
            return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
