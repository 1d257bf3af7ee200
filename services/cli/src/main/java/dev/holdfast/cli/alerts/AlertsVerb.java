package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.alerts.AlertRequests;
import picocli.CommandLine.Mixin;

/** A command that asks the cluster something about alerts. */
abstract class AlertsVerb extends Verb {

    @Mixin
    protected Change change;

    /** Asks, shows the answer and returns the exit code. */
    final int askAndShow(OperatorCommand.AttentionRequest request) {
        return ask(change, context -> new AlertRequests(context).ask(request));
    }
}
