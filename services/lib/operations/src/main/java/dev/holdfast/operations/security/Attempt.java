package dev.holdfast.operations.security;

import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/** Work with files and brokers whose failure is a sentence for the user. */
@FunctionalInterface
public interface Attempt<T> {

    /** The log stands still for some seconds when the machine that leads it is shut out. */
    int TRIES = 4;

    T run() throws IOException, ExecutionException, InterruptedException;

    /** @param what ends the sentence "cannot …" */
    static <T> T to(String what, Attempt<T> work) {
        try {
            return work.run();
        } catch (IllegalArgumentException refused) {
            throw Failure.badInput(refused.getMessage());
        } catch (IOException | ExecutionException | KafkaException failed) {
            Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
            String text = "cannot " + what + ": " + Reason.of(cause);
            throw cause instanceof RetriableException
                    ? Failure.noAnswer(text + ". Check with './holdfast status' that the cluster is up")
                    : Failure.failed(text, failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted; run the command again");
        }
    }

    /** Asks again while the log does not answer. */
    static <T> T patiently(Supplier<T> question) {
        for (int tried = 1; ; tried++) {
            try {
                return question.get();
            } catch (Failure failure) {
                if (failure.exitCode() != ExitCode.NO_ANSWER || tried == TRIES) {
                    throw failure;
                }
            }
        }
    }
}
