package dev.holdfast.cli.alerts;

import dev.holdfast.operations.alerts.AlertRequests;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has nodes send a test message, one after the other. */
@Command(
        name = "test",
        description = {
            "Have each live node send a test message to its receivers.",
            "It also works while alerts are off or silenced. The exit code is 1 if a receiver did not take a message.",
        },
        footer = {"  ./holdfast alerts test", "  ./holdfast alerts test --node b"})
final class AlertsTry extends AlertsVerb {

    @Option(names = "--node", paramLabel = "NODE", description = "Only this node.")
    private String only;

    @Override
    public Integer call() {
        if (only != null) {
            knownNode(only);
        }
        return operate(
                change, context -> new AlertRequests(context).test(only, this::show) ? ExitCode.OK : ExitCode.FAILED);
    }

    private void show(AlertRequests.TestResult result) {
        screen().result(
                        result.node() + ": " + (result.sent() ? "ok: " : "FAILED: ") + result.detail(),
                        Fields.of("node", result.node())
                                .and("sent", result.sent())
                                .and("detail", result.detail()));
    }
}
