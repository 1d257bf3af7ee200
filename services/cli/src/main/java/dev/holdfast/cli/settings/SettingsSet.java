package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.settings.TimingChange;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.overview.SettingsLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the timing of the running cluster. */
@Command(
        name = "set",
        description = {
            "Change the timing of a running cluster.",
            "Give a profile, single values, or both. This creates a new version of the settings. "
                    + "No guest stops: each node applies the version with one of its next heartbeats.",
            "Fencing uses the longest timing that a node has reported since it joined. A shorter timing therefore speeds up failover "
                    + "only after the node rejoins.",
            "Unsafe values are refused, with the calculation. A change is also refused while a node still runs the previous version.",
        },
        footer = {
            "  ./holdfast settings set --profile careful --why 'slow disks until Friday'",
            "  ./holdfast settings set lease=12s wd=5s --check   only show what would change",
            "  ./holdfast settings set --profile fast --base 3   refused unless version 3 is in force",
        })
final class SettingsSet extends ChangingVerb {

    @Parameters(
            arity = "0..*",
            paramLabel = "KEY=VALUE",
            description = "beat, lease, wd, feed and margin as durations, rho as a fraction.")
    private List<String> assignments = new ArrayList<>();

    @Option(names = "--profile", paramLabel = "NAME", description = "Take all values from a profile: rapid, fast, default or careful.")
    private String profile;

    @Option(names = "--check", description = "Only show what would change.")
    private boolean check;

    @Option(
            names = "--base",
            paramLabel = "VERSION",
            description = "Refuse the change unless this version is in force. Default: the current version")
    private Long base;

    @Override
    public Integer call() {
        if (profile == null && assignments.isEmpty()) {
            throw Failure.badInput("nothing to change. Give --profile or a value such as lease=12s");
        }
        return operate(change, context -> {
            TimingChange timing = new TimingChange(context);
            TimingChange.Proposal proposal = timing.propose(profile, assignments, base);
            if (proposal.refusal() == null && check) {
                proposal = timing.check(proposal);
            }
            if (proposal.refusal() != null) {
                return refused(proposal.present(), proposal.next(), proposal.refusal());
            }
            return check ? checked(proposal.present(), proposal.next()) : set(timing, proposal);
        });
    }

    /** Nothing was written. */
    private int refused(ClusterSettings present, ClusterSettings asked, String why) {
        if (screen().isJson()) {
            Fields fields = Fields.of("accepted", false).and("check", check).and("answer", why)
                    .and("version", present.version());
            if (asked != null) {
                fields.and("unsafe", TimingRule.unsafe(asked.timing(), asked.gap()).stream()
                        .map(unsafe -> Fields.of("field", unsafe.field())
                                .and("value", unsafe.value())
                                .and("bound", unsafe.bound())
                                .and("arithmetic", unsafe.arithmetic()))
                        .toList());
            }
            screen().line(Json.line(fields));
        } else {
            screen().progress("holdfast: refused: " + why);
        }
        return ExitCode.FAILED;
    }

    private int checked(ClusterSettings present, ClusterSettings next) {
        String answer = "would be accepted as version " + next.version();
        if (screen().isJson()) {
            Fields fields = Fields.of("accepted", true).and("check", true).and("answer", answer)
                    .and("version", next.version());
            SettingsLines.fields(next.timing()).map().forEach(fields::and);
            screen().line(Json.line(fields));
        } else {
            screen().line(answer);
            differences(present.timing(), next.timing());
        }
        return ExitCode.OK;
    }

    private void differences(Timing present, Timing next) {
        Map<String, Object> before = SettingsLines.fields(present).map();
        SettingsLines.fields(next).map().forEach((name, value) -> {
            if (!value.equals(before.get(name))) {
                screen().line(name + "\t" + SettingsLines.text(before.get(name)) + " -> " + SettingsLines.text(value));
            }
        });
    }

    private int set(TimingChange timing, TimingChange.Proposal proposal) {
        if (!screen().isJson()) {
            differences(proposal.present().timing(), proposal.next().timing());
        }
        Operator.Answer answer = timing.submit(proposal);
        int code = Change.show(screen(), answer);
        if (answer.accepted()) {
            timing.awaitNodes(proposal);
        }
        return code;
    }
}
