package dev.holdfast.cli.audit;

import dev.holdfast.audit.whatif.Difference;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.audit.OtherSettings;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.DifferenceLines;
import dev.holdfast.view.output.OutputFormat;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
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
                    + "acknowledged one and after the last promise. A lease that expired and was renewed between two heartbeats is not detected.",
            "- Times come from the wall clocks of the nodes that wrote the records.",
        },
        footer = {
            "  ./holdfast what-if --profile careful              how much longer would each failover have taken?",
            "  ./holdfast what-if --lease 7s --wd 3s --from 24h  would a shorter lease have been lost since yesterday?",
            "  ./holdfast what-if --without-node c -o json       which nodes would have been fenced without c as a witness?",
        })
public final class WhatIfCommand extends JournalVerb implements TopCommand {

    @Option(names = "--profile", paramLabel = "NAME", description = "Use the timings of this profile: rapid, fast, default or careful.")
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
        return journal.read(this, source -> {
            List<Difference> differences =
                    new OtherSettings(profile, changes(), without).differences(source, begin, end, progress());
            screen().list(DifferenceLines.listing(), differences);
            if (screen().format() == OutputFormat.TEXT) {
                screen().line(DifferenceLines.summary(differences));
            }
            return ExitCode.OK;
        });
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
