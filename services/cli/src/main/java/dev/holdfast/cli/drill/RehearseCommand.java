package dev.holdfast.cli.drill;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.roles.GapState;
import dev.holdfast.core.roles.VoterLoss;
import dev.holdfast.operations.drill.Stage;
import dev.holdfast.setup.drill.LossRehearsal;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.SettingsReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rehearses the losses from which the lease of profile quick follows. */
@Command(
        name = "rehearse",
        hidden = true,
        description = {
            "Rehearse the loss of the node with every role, for profile quick.",
            "Each run is a drill: the roles gather on the controller's node, that node falls silent and is fenced, and its guests "
                    + "fail over. They must have 'drill: pull'. The cluster measures how long its log stood still.",
            "If all nodes run on one host, the command cuts the node's links, kills it and starts it again. On separate "
                    + "hosts it tells you when to pull the plug.",
        },
        footer = {
            "  ./holdfast settings rehearse --yes            one loss",
            "  ./holdfast settings rehearse --runs 5 --yes   enough for a measurement",
        })
public final class RehearseCommand extends ChangingVerb {

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many losses, 1 to 10. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--yes", description = "Confirm. The outage and the data loss of the node's guests are real.")
    private boolean yes;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        if (runs < 1 || runs > GapState.KEPT) {
            throw Failure.badInput("--runs is " + runs + "; it must be 1 to " + GapState.KEPT + ". Profile quick needs "
                    + MeasuredGap.ENOUGH);
        }
        if (!yes) {
            throw Failure.badInput("nothing was done. Add --yes to take the power from the controller's node");
        }
        LocalCluster local = config().reach() instanceof Addresses ? null : cluster();
        return operate(change, context -> {
            SettingsReader reader = new SettingsReader(context.access());
            LossRehearsal.requireRoles(reader.state(), LastBeats.read(context.access()));
            LossRehearsal rehearsal = new LossRehearsal(
                    new Stage(context.because(GapRules.REHEARSAL + ", " + change.why())),
                    local,
                    plan -> costs().require(context.access(), plan, force, change));
            for (int run = 1; run <= runs; run++) {
                VoterLoss loss = rehearsal.run();
                screen().progress("run " + run + " of " + runs + ": the log stood still for "
                        + DurationText.of(loss.gap()));
            }
            GapCommand.show(screen(), reader.state());
            return ExitCode.OK;
        });
    }
}
