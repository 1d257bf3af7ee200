package dev.holdfast.cli.alerts;

import dev.holdfast.core.message.OperatorCommand;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Holds alerts back for planned work. */
@Command(
        name = "silence",
        description = {
            "Hold alerts back during planned work.",
            "The silence ends by itself, or with 'alerts resume'. What is still wrong is sent then.",
        },
        footer = "  ./holdfast alerts silence 2h --why 'new switch'")
final class AlertsSilence extends AlertsVerb {

    @Parameters(paramLabel = "DURATION", description = "How long, at most 168h.")
    private Duration duration;

    @Override
    public Integer call() {
        return askAndShow(new OperatorCommand.SilenceAlerts(duration));
    }
}
