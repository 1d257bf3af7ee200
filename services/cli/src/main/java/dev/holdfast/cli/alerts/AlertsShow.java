package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.alerts.AlertRequests;
import dev.holdfast.view.overview.AlertsText;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import picocli.CommandLine.Command;

/** Prints what the log says about alerts. */
@Command(
        name = "show",
        description = "Show whether alerts are on, the open troubles and the last message.",
        footer = "  ./holdfast alerts show")
final class AlertsShow extends Verb {

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            PresentState present = AlertRequests.present(access);
            AlertsText alerts = new AlertsText(present.state().attention(), present.publishedAt());
            return done(alerts.text(), alerts.fields());
        }
    }
}
