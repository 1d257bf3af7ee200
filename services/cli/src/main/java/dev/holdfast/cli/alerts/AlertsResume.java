package dev.holdfast.cli.alerts;

import dev.holdfast.core.message.OperatorCommand;
import java.time.Duration;
import picocli.CommandLine.Command;

/** Ends a silence. */
@Command(
        name = "resume",
        description = {
            "End a silence early.",
            "What is still wrong is sent now.",
        },
        footer = "  ./holdfast alerts resume")
final class AlertsResume extends AlertsVerb {

    @Override
    public Integer call() {
        return askAndShow(new OperatorCommand.SilenceAlerts(Duration.ZERO));
    }
}
