package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.encoding.Received;
import dev.holdfast.operations.backup.FollowedRequest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that asks for a backup or a proof, and follows the request to its end. */
abstract class RequestVerb extends Verb {

    private static final Duration POLL = Duration.ofMillis(200);
    /** The state shows what no event says again, and reading it notices a log that does not answer. */
    private static final Duration STATE_EVERY = Duration.ofSeconds(15);

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--no-wait", description = "End as soon as the request is accepted.")
    private boolean noWait;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = DurationOption.class,
            description = "How long to wait for the result; the work goes on after that. Default: no limit")
    private Duration limit;

    @Mixin
    private Change change;

    abstract OperatorCommand.Request request(String guest);

    @Override
    public final Integer call() {
        if (noWait && limit != null) {
            throw Failure.badInput("give either --wait or --no-wait");
        }
        OperatorCommand.Request request = request(guest);
        try (ClusterAccess access = access();
                TopicTail tail = access.follow(TopicCatalogue.CLUSTER_EVENTS, TopicCatalogue.REPLICA_REPORTS)) {
            tail.fromEnd();
            Operator.Answer answer = change.operator(access).ask(request);
            if (!answer.accepted() || noWait) {
                return Change.show(screen(), answer);
            }
            screen().progress("Requested. Ctrl-C ends the waiting, not the work.");
            FollowedRequest followed = new FollowedRequest(guest, answer.id(), screen());
            await(followed, tail, new StateReader(access));
            return followed.show();
        }
    }

    private void await(FollowedRequest followed, TopicTail tail, StateReader states) {
        long begun = System.nanoTime();
        long stateDue = begun;
        while (!followed.isOver()
                && (limit == null || Duration.ofNanos(System.nanoTime() - begun).compareTo(limit) < 0)) {
            if (System.nanoTime() - stateDue >= 0) {
                Optional<PresentState> present = states.read();
                // The event that ended the request must be read before a state that lacks the request.
                tail.readToEnd(received -> take(followed, received));
                present.ifPresent(read -> followed.see(read.state().guests().get(guest)));
                stateDue = System.nanoTime() + STATE_EVERY.toNanos();
            } else {
                tail.poll(POLL).forEach(received -> take(followed, received));
            }
        }
    }

    private static void take(FollowedRequest followed, Received received) {
        if (received instanceof Received.Message message) {
            if (message.body() instanceof Decision decision && decision.event() instanceof BackupEvent event) {
                followed.take(event);
            } else if (message.body() instanceof BackupReport.BackupUnderWay report) {
                followed.take(report);
            }
        }
    }
}
