package dev.holdfast.cli.alerts;

import dev.holdfast.operations.alerts.AlertRequests;
import dev.holdfast.operations.alerts.SecretInstallation;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Installs the receivers on this machine's nodes, and turns alerts on. */
@Command(
        name = "set",
        description = {
            "Say who gets alerts, and turn them on.",
            "Checks the file and installs it as alerts.yaml in the folder of each node on this host.",
            "It holds secrets, so it is not on the log: run the command on each host. No node needs a restart.",
            "infra/examples/alerts.yaml explains the fields.",
        },
        footer = "  ./holdfast alerts set alerts.yaml")
final class AlertsSet extends AlertsVerb {

    @Parameters(paramLabel = "FILE", description = "The receivers.")
    private Path file;

    @Option(
            names = "--settle",
            paramLabel = "DURATION",
            description = "How long a trouble must be gone before it is over. Default: as before, at first 10m")
    private Duration settle;

    @Override
    public Integer call() {
        SecretInstallation installation = SecretInstallation.of(file, config(), nodesHere());
        screen().progress(installation.text());
        return operate(change, context -> {
            Operator.Answer answer = new AlertRequests(context).enable(settle).orRefused();
            return done(
                    "Alerts are on. Check them with: ./holdfast alerts test",
                    Fields.of("id", answer.id())
                            .and("accepted", true)
                            .and("answer", answer.text())
                            .and("installed", installation.here())
                            .and("elsewhere", installation.elsewhere()));
        });
    }
}
