package dev.holdfast.console.act;

import static dev.holdfast.console.act.AnswerPage.ended;
import static dev.holdfast.console.act.AnswerPage.waiting;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what became of one command. What the log shows counts more than what the console remembers. */
final class Answers {

    private static final String SAME_COMMAND =
            "If you ask again from here, it is the same command, and it is done once at most.";

    private final Intent intent;
    private final String id;
    private final Reading reading;
    private final ClusterState state;

    Answers(Intent intent, String id, Reading reading) {
        this.intent = intent;
        this.id = id;
        this.reading = reading;
        this.state = reading.overview() == null
                ? ClusterState.EMPTY
                : reading.overview().state();
    }

    /** Whether the reading shows that the decision maker has answered. */
    boolean isAnswered() {
        return state.answered().contains(id)
                || Operator.answerAmong(reading.events(), id).isPresent();
    }

    /** @param remembered empty if this process did not send the command, or has forgotten it */
    AnswerPage page(Optional<Outbox.Status> remembered) {
        Outbox.Status status = Operator.answerAmong(reading.events(), id)
                .<Outbox.Status>map(Outbox.Answered::new)
                .or(() -> remembered)
                .orElse(null);
        return switch (status) {
            case Outbox.Answered(Operator.Answer answer) -> answered(answer);
            case Outbox.Sending(var since) -> {
                String step = isOnTheLog()
                        ? "The command is on the log. Waiting for the decision: "
                        : "Writing the command to the log: ";
                long seconds = Math.max(0, Duration.between(since, reading.at()).toSeconds());
                yield waiting("Waiting for the answer", "", step + seconds + " s so far.");
            }
            case Outbox.Unanswered(String reason) -> fromTheLog().orElseGet(() -> open(sentence(reason)));
            case Outbox.NotWritten(String reason) ->
                fromTheLog()
                        .orElseGet(() -> ended("Not written to the log", "bad", sentence(reason))
                                .askAgainAt(intent.question(id)));
            case null ->
                fromTheLog()
                        .orElseGet(() -> open("The console does not see this command on the log. "
                                + "It may have been restarted while it sent the command."));
        };
    }

    private Optional<AnswerPage> fromTheLog() {
        Optional<AnswerPage> ofBackup =
                reading.overview() == null ? Optional.empty() : new BackupAnswers(intent, id, reading).known();
        if (ofBackup.isPresent()) {
            return ofBackup;
        }
        if (isAnswered()) {
            return Optional.of(ended(
                    "Answered earlier",
                    "warn",
                    "The cluster has answered this command, but the answer is not among the newest decisions.",
                    "Find it with: holdfast events"));
        }
        return isOnTheLog()
                ? Optional.of(waiting(
                        "No answer yet",
                        "warn",
                        "The command is on the log. The cluster answers it, and may carry it out, when it makes decisions again.",
                        "The overview shows what is wrong."))
                : Optional.empty();
    }

    private boolean isOnTheLog() {
        return reading.events().stream()
                .anyMatch(each -> each instanceof Occurrence.Asked asked
                        && asked.command().id().equals(id));
    }

    private AnswerPage open(String reason) {
        return waiting("No answer yet", "warn", reason, "It may still be carried out.", SAME_COMMAND)
                .askAgainAt(intent.question(id));
    }

    private AnswerPage failed(String title, String tone, String... lines) {
        return ended(title, tone, lines).askAgainAt(intent.question(null));
    }

    private AnswerPage answered(Operator.Answer answer) {
        if (!answer.accepted()) {
            return failed("Refused", "bad", quoted(answer), "Nothing was changed.");
        }
        return switch (intent.act()) {
            case TEST_ALERT -> testAlert(answer);
            case BACK_UP, PROVE -> new BackupAnswers(intent, id, reading).page();
            default -> ended("Accepted", "ok", quoted(answer));
        };
    }

    private AnswerPage testAlert(Operator.Answer answer) {
        Stream<AlertResult> decided = reading.events().stream()
                .flatMap(each -> each instanceof Occurrence.Decided it
                                && it.decision().event() instanceof AlertAnswered(var result)
                        ? Stream.of(result)
                        : Stream.empty());
        Optional<AlertResult> found = Stream.concat(
                        decided, Stream.ofNullable(state.attention().lastResult()))
                .filter(result -> id.equals(result.commandId()))
                .findFirst();
        if (found.isPresent()) {
            AlertResult result = found.get();
            String report = "Node " + result.node() + " reports: " + result.detail();
            // A message counts as sent if one receiver took it. Only the detail names those that did not.
            if (result.sent() && !result.reachedAll()) {
                return failed("The test alert did not reach all receivers", "warn", report);
            }
            return result.sent()
                    ? ended("The test alert went out", "ok", report, "Check that it has arrived.")
                    : failed("The test alert failed", "bad", report);
        }
        boolean isUnderWay = !state.answered().contains(id)
                || state.attention().outbox().stream()
                        .anyMatch(delivery -> id.equals(delivery.message().commandId()));
        return isUnderWay
                ? waiting("Waiting for the result of the test", "", quoted(answer), "This can take a minute.")
                : failed(
                        "The result of the test is unknown",
                        "warn",
                        quoted(answer),
                        "The result is not among the newest decisions.");
    }

    private static String quoted(Operator.Answer answer) {
        return "The cluster answers: " + answer.text() + ".";
    }

    /** Messages of failures are written to follow "holdfast: ". */
    private static String sentence(String message) {
        return "Reason: " + message + (message.endsWith(".") ? "" : ".");
    }
}
