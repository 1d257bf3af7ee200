package dev.holdfast.cli.drill;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.roles.VoterLoss;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints what the log has measured of its own gaps. */
@Command(
        name = "gap",
        hidden = true,
        description = {
            "Show how long the log stood still when it lost a voter.",
            "The lease of profile quick follows from the longest gap. It can be shorter than 6 s after 5 rehearsed losses: "
                    + "see 'settings rehearse'. Other losses can only make it longer.",
        },
        footer = "  ./holdfast settings gap")
public final class GapCommand extends Verb {

    private static final Listing<VoterLoss> LISTING = new Listing<>(GapCommand::fields)
            .column("NODE", VoterLoss::node)
            .column("GAP", loss -> DurationText.of(loss.gap()))
            .column("REHEARSED", loss -> loss.rehearsed() ? "yes" : "no")
            .column("LAST HEARTBEAT", loss -> "offset " + loss.offset());

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            show(screen(), new SettingsReader(access).state());
            return ExitCode.OK;
        }
    }

    static void show(Screen screen, ClusterState state) {
        List<VoterLoss> losses = GapRules.losses(state);
        MeasuredGap measured = GapRules.measured(state);
        Duration lease = TimingRule.leaseFor(Timing.QUICK, measured);
        if (screen.isJson()) {
            screen.line(Json.line(Fields.of("rehearsed", measured.losses())
                    .and("needed", MeasuredGap.ENOUGH)
                    .and("longest", losses.isEmpty() ? null : measured.longest())
                    .and("counted", measured.counted())
                    .and("lease", lease)
                    .and("losses", losses.stream().map(GapCommand::fields).toList())));
            return;
        }
        if (!losses.isEmpty() || screen.format() == OutputFormat.TSV) {
            screen.list(LISTING, losses);
        }
        if (screen.format() == OutputFormat.TEXT) {
            Timing present = state.settings().timing();
            screen.line(measured.words());
            screen.line("'./holdfast settings set --profile quick' gives a lease of " + DurationText.of(lease)
                    + ". In force: profile " + present.profile() + ", lease " + DurationText.of(present.lease()));
        }
    }

    private static Fields fields(VoterLoss loss) {
        return Fields.of("node", loss.node())
                .and("gap", loss.gap())
                .and("rehearsed", loss.rehearsed())
                .and("offset", loss.offset());
    }
}
