package dev.holdfast.cli.audit;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.whatif.Difference;
import dev.holdfast.audit.whatif.Supposition;
import dev.holdfast.audit.whatif.WhatIf;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.request.TimingEdit;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.OutputFormat;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The past under other settings. */
@Command(
        name = "what-if",
        description = {
            "Show how the past would have gone with other timings or without a node.",
            "Lists the fencings that would have been added, avoided, earlier or later, and the leases that "
                    + "would have been lost. Each node is judged by the lease and watchdog timeout that its heartbeats "
                    + "would have carried. A node that is left out stays a voter but is no longer a witness.",
            "What it cannot know:",
            "- The recorded inputs stay the same: heartbeats keep their rate and guests stay where they "
                    + "were. Each silence is judged separately. A node that would have been fenced but sent more "
                    + "heartbeats continues as recorded.",
            "- BY is the time from the recorded fencing, or the end of the silence, to the simulated one.",
            "- A lease counts as lost if a heartbeat was sent more than one lease after the last "
                    + "acknowledged one. A lease that expired and was renewed between two heartbeats is not detected.",
            "- Times come from the wall clocks of the nodes that wrote the records.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast what-if --profile careful              how much longer would each failover have taken?",
            "  ./holdfast what-if --lease 7s --wd 3s --from 24h  would a shorter lease have been lost since yesterday?",
            "  ./holdfast what-if --without-node c -o json       which nodes would have been fenced without c as a witness?",
        })
public final class WhatIfCommand extends Verb implements TopCommand {

    @Mixin
    private JournalOption journal;

    @Option(names = "--profile", paramLabel = "NAME", description = "Use the timings of this profile: fast, default, careful or quick.")
    private String profile;

    @Option(names = "--lease", paramLabel = "DURATION", description = "Use this lease, for example 7s.")
    private String lease;

    @Option(names = "--wd", paramLabel = "DURATION", description = "Use this watchdog timeout.")
    private String wd;

    @Option(names = "--margin", paramLabel = "DURATION", description = "Use this margin.")
    private String margin;

    @Option(names = "--rho", paramLabel = "FRACTION", description = "Use this maximum clock drift.")
    private String rho;

    @Option(names = "--without-node", paramLabel = "NODE", split = ",",
            description = "Ignore all records that this node wrote.")
    private Set<String> without = Set.of();

    @Option(names = "--from", paramLabel = "TIME",
            description = "Start at this time (2026-11-23T10:00:00Z), or this long ago (24h). Default: the whole journal")
    private String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End at this time, or this long ago. Default: now")
    private String to;

    @Override
    public Integer call() {
        if (changes().isEmpty() && profile == null && without.isEmpty()) {
            throw Failure.badInput("nothing to simulate. Give --profile, a value such as --lease 7s, or --without-node");
        }
        Instant begin = from == null ? Instant.EPOCH : Since.parse("--from", from, Instant.now());
        Instant end = to == null ? Instant.MAX : Since.parse("--to", to, Instant.now());
        try (JournalSource source = journal.open(this)) {
            ProgressBar bar = new ProgressBar(screen(), "looked at", source.bounds());
            List<Difference> differences = differences(source, begin, end, bar);
            screen().list(DifferenceLines.listing(), differences);
            if (screen().format() == OutputFormat.TEXT) {
                screen().line(DifferenceLines.summary(differences));
            }
            return ExitCode.OK;
        }
    }

    private List<Difference> differences(JournalSource source, Instant begin, Instant end, ProgressBar bar) {
        Past past = source.past(begin);
        if (!past.hasNext()) {
            throw Failure.failed("the journal has no entries for that time");
        }
        try {
            List<Difference> differences =
                    new WhatIf(new Supposition(this::supposed, without), begin, end).run(past, bar::at);
            past.state().map(ClusterState::settings).ifPresent(this::knowsNodes);
            return differences;
        } catch (IllegalArgumentException impossible) {
            throw Failure.badInput("these settings are not valid: " + impossible.getMessage());
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }

    private void knowsNodes(ClusterSettings settings) {
        for (String node : without) {
            if (!settings.voters().contains(node)) {
                throw Failure.badInput("--without-node '" + node + "': the voters are "
                        + String.join(", ", settings.voters()));
            }
        }
    }

    private Timing supposed(Timing recorded) {
        TimingEdit edit = new TimingEdit(recorded);
        if (profile != null) {
            edit.profile(profile);
        }
        changes().forEach((name, value) -> edit.set(name + "=" + value));
        return edit.done();
    }

    private Map<String, String> changes() {
        Map<String, String> changes = new LinkedHashMap<>();
        putIfGiven(changes, "lease", lease);
        putIfGiven(changes, "wd", wd);
        putIfGiven(changes, "margin", margin);
        putIfGiven(changes, "rho", rho);
        return changes;
    }

    private static void putIfGiven(Map<String, String> changes, String name, String value) {
        if (value != null) {
            changes.put(name, value);
        }
    }
}
