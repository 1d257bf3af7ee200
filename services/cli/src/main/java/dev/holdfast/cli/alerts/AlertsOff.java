package dev.holdfast.cli.alerts;

import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;

/** Turns alerts off. */
@Command(
        name = "off",
        description = {
            "Turn alerts off.",
            "The nodes keep their alerts.yaml and stop calling the dead man's switch. 'alerts set' undoes this.",
        },
        footer = "  ./holdfast alerts off")
final class AlertsOff extends AlertsVerb {

    @Override
    public Integer call() {
        return askAndShow(new OperatorCommand.DisableAlerts());
    }
}
