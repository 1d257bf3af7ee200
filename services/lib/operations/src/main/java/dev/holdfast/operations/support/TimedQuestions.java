package dev.holdfast.operations.support;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the cluster several questions at once, under one deadline for all of them. */
public final class TimedQuestions implements AutoCloseable {

    /** A question failed, or the deadline came first. The message says why. */
    public static final class Unanswered extends Exception {

        private static final long serialVersionUID = 1L;

        Unanswered(String why) {
            super(why);
        }
    }

    private static final int AT_ONCE = 4;
    private static final Duration END_WITHIN = Duration.ofSeconds(2);

    private final ExecutorService threads = Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("support-", 1).factory());
    private final Duration timeout;
    private final long begun = System.nanoTime();

    public TimedQuestions(Duration timeout) {
        this.timeout = timeout;
    }

    public <T> Future<T> ask(Callable<T> question) {
        return threads.submit(question);
    }

    public <T> T answer(Future<T> asked) throws Unanswered {
        try {
            return asked.get(timeout.minusNanos(System.nanoTime() - begun).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            asked.cancel(true);
            throw new Unanswered("No answer within " + Span.of(timeout) + ". Give a longer --timeout.");
        } catch (ExecutionException failed) {
            throw new Unanswered(Reason.of(failed.getCause()));
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    /** Gives cancelled questions a moment to close their files. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(END_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
