package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.backup.FollowedRequest;
import dev.holdfast.view.Failure;
import java.time.Duration;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that asks for a backup or a proof, and follows the request to its end. */
abstract class RequestVerb extends ChangingVerb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--no-wait", description = "End as soon as the request is accepted.")
    private boolean noWait;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "How long to wait for the result; the work goes on after that. Default: no limit")
    private Duration limit;

    abstract OperatorCommand.Request request(String guest);

    @Override
    public final Integer call() {
        if (noWait && limit != null) {
            throw Failure.badInput("give either --wait or --no-wait");
        }
        OperatorCommand.Request request = request(guest);
        if (noWait) {
            return ask(change, context -> context.operator().ask(request));
        }
        return operate(change, context -> {
            FollowedRequest followed = FollowedRequest.ask(context, request, limit);
            return new RequestResult(guest, followed.secrets(), screen()).show(followed.end());
        });
    }
}
