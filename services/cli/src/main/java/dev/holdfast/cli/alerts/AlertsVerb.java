package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.alerts.AlertRequests;

/** A command that asks the cluster something about alerts. */
abstract class AlertsVerb extends ChangingVerb {

    /** Asks, shows the answer and returns the exit code. */
    final int askAndShow(OperatorCommand.AttentionRequest request) {
        return ask(change, context -> new AlertRequests(context).ask(request));
    }
}
