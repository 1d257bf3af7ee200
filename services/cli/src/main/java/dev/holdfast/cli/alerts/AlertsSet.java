package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.alerts.Installation;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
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
            "Checks the file and installs it as alerts.yaml in the folder of each node on this machine.",
            "It holds secrets, so it is not on the log: run the command on each machine. No node needs a restart.",
            "infra/examples/alerts.yaml explains the fields.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast alerts set alerts.yaml")
final class AlertsSet extends AlertsVerb {

    @Parameters(paramLabel = "FILE", description = "The receivers.")
    private Path file;

    @Option(
            names = "--settle",
            paramLabel = "DURATION",
            converter = DurationOption.class,
            description = "How long a trouble must be gone before it is over. Default: as before, at first 10m")
    private Duration settle;

    @Override
    public Integer call() {
        Path folders = isAnywhere() || NodeHere.find().isEmpty() ? data() : NodeHere.FOLDERS;
        Installation installation = Installation.of(file, config(), new ClusterFolder(folders));
        screen().progress(installation.text());
        try (ClusterAccess access = access()) {
            Duration wanted =
                    settle != null ? settle : state(access).attention().settle();
            Operator.Answer answer = ask(access, new OperatorCommand.EnableAlerts(wanted));
            if (!answer.accepted()) {
                return Change.show(screen(), answer);
            }
            screen().result(
                            "Alerts are on. Check them with: ./holdfast alerts test",
                            Fields.of("id", answer.id())
                                    .and("accepted", true)
                                    .and("answer", answer.text())
                                    .and("installed", installation.here())
                                    .and("elsewhere", installation.elsewhere()));
            return ExitCode.OK;
        }
    }
}
