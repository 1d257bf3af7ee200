package dev.holdfast.cli.alerts;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about who is told when the cluster needs a person. */
@Command(
        name = "alerts",
        description = "Send an e-mail or call a webhook when the cluster needs a person.",
        footer = {"  ./holdfast alerts set alerts.yaml", "  ./holdfast alerts test"},
        subcommands = {
            AlertsSet.class,
            AlertsTry.class,
            AlertsShow.class,
            AlertsSilence.class,
            AlertsResume.class,
            AlertsOff.class,
        })
public final class AlertsCommand extends Group implements TopCommand {}
