package dev.holdfast.console.act;

import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Recent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends commands in the background, a few at a time, and remembers how the newest ended. */
final class Outbox {

    static final int MOST_AT_ONCE = 8;

    private static final int REMEMBERED = 256;
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    /** The way to the log. */
    interface Sender {

        /** @throws Failure if the command is not written, or not answered in time */
        Operator.Answer send(Visitor visitor, OperatorCommand command);
    }

    /** How far a command has come. */
    sealed interface Status {}

    record Sending(Instant since) implements Status {}

    record Answered(Operator.Answer answer) implements Status {}

    /** It may be on the log. */
    record Unanswered(String reason) implements Status {}

    record NotWritten(String reason) implements Status {}

    private final Map<String, Sending> sending = new HashMap<>();
    private final Recent<String, Status> ended = new Recent<>(REMEMBERED);
    private final Sender sender;
    private final Executor threads;

    Outbox(Sender sender, Executor threads) {
        this.sender = sender;
        this.threads = threads;
    }

    synchronized Optional<Status> status(String id) {
        return Optional.<Status>ofNullable(sending.get(id)).or(() -> ended.get(id));
    }

    /** Whether that id is being sent or is answered. */
    boolean isTaken(String id) {
        return status(id)
                .filter(known -> known instanceof Sending || known instanceof Answered)
                .isPresent();
    }

    /** Does nothing if its id is taken. */
    synchronized void send(Visitor visitor, OperatorCommand command) {
        if (isTaken(command.id())) {
            return;
        }
        if (sending.size() >= MOST_AT_ONCE) {
            end(
                    command.id(),
                    new NotWritten(
                            MOST_AT_ONCE + " other commands still wait for their answers. Try again in a minute"));
            return;
        }
        sending.put(command.id(), new Sending(command.at()));
        threads.execute(() -> end(command.id(), deliver(visitor, command)));
    }

    private Status deliver(Visitor visitor, OperatorCommand command) {
        try {
            return new Answered(sender.send(visitor, command));
        } catch (Failure failure) {
            return failure.exitCode() == ExitCode.NO_ANSWER
                    ? new Unanswered(failure.getMessage())
                    : new NotWritten(failure.getMessage());
        } catch (RuntimeException unexpected) {
            LOG.warn("Sending command {} failed", command.id(), unexpected);
            return new Unanswered("the console failed while it sent the command. Its log has the details");
        }
    }

    /** A retry that is not written does not take back an attempt that may have been. */
    private synchronized void end(String id, Status status) {
        sending.remove(id);
        boolean mayBeWritten =
                ended.get(id).filter(Unanswered.class::isInstance).isPresent();
        ended.put(
                id,
                mayBeWritten && status instanceof NotWritten(String reason)
                        ? new Unanswered(
                                "the last try was not written (" + reason + "), but an earlier one may have been")
                        : status);
    }
}
