package dev.holdfast.console.history;

import dev.holdfast.core.guest.Passwords;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The one thread that reads the journal. A fold takes a whole core, and the console may run on a node. */
final class FoldQueue implements AutoCloseable {

    static final int MOST_WAITING = 8;

    private static final int MOST_ASIDE = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Semaphore waiting = new Semaphore(MOST_WAITING);
    private final Semaphore aside = new Semaphore(MOST_ASIDE);
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("console-history").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Waits for the answer.
     *
     * @throws Failure if too many wait already, if it takes too long, or if the question fails
     */
    <T> T ask(Supplier<T> question) {
        if (!waiting.tryAcquire()) {
            throw Failure.noAnswer(
                    MOST_WAITING + " requests are waiting for the journal already. Try again in a few seconds.");
        }
        FutureTask<T> task = new FutureTask<>(question::get);
        try {
            thread.execute(task);
            return answer(task);
        } finally {
            thread.remove(task);
            waiting.release();
        }
    }

    private static <T> T answer(Future<T> task) {
        try {
            return task.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw masked(failed.getCause());
        } catch (TimeoutException late) {
            throw Failure.noAnswer("The journal was not read within " + PATIENCE.toSeconds()
                    + " s. Try again, or check the nodes with 'holdfast doctor'.");
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("The console is shutting down.");
        }
    }

    /** What went wrong, fit to be shown. */
    static Failure masked(Throwable cause) {
        String message = Passwords.masked(cause.getMessage() == null ? cause.toString() : cause.getMessage());
        if (!(cause instanceof Failure failure)) {
            return Failure.failed("reading the journal failed: " + message, cause);
        }
        return switch (failure.exitCode()) {
            case ExitCode.USAGE -> Failure.badInput(message);
            case ExitCode.NO_ANSWER -> Failure.noAnswer(message);
            default -> Failure.failed(message, cause);
        };
    }

    /** Runs work that nobody waits for; false if there is too much of it already. */
    boolean offer(Runnable work) {
        if (!aside.tryAcquire()) {
            return false;
        }
        thread.execute(() -> {
            try {
                work.run();
            } finally {
                aside.release();
            }
        });
        return true;
    }

    /** Runs this after all that is queued, and takes no more. */
    void closeAfter(Runnable last) {
        thread.execute(last);
        close();
    }

    /** Takes no more work. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
