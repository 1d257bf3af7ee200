package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.TimingEdit;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.overview.SettingsLines;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            "The lease of profile quick follows from rehearsed losses on this cluster. See 'settings rehearse'.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast settings set --profile careful --why 'slow disks until Friday'",
            "  ./holdfast settings set lease=12s wd=5s --check   only show what would change",
            "  ./holdfast settings set --profile fast --base 3   refused unless version 3 is in force",
        })
final class SettingsSet extends Verb {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    @Parameters(
            arity = "0..*",
            paramLabel = "KEY=VALUE",
            description = "beat, lease, wd, feed and margin as durations, rho as a fraction.")
    private List<String> assignments = new ArrayList<>();

    @Option(names = "--profile", paramLabel = "NAME", description = "Take all values from a profile: fast, default, careful or quick.")
    private String profile;

    @Option(names = "--check", description = "Only show what would change.")
    private boolean check;

    @Option(
            names = "--base",
            paramLabel = "VERSION",
            description = "Refuse the change unless this version is in force. Default: the current version")
    private Long base;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        if (profile == null && assignments.isEmpty()) {
            throw Failure.badInput("nothing to change. Give --profile or a value such as lease=12s");
        }
        try (ClusterAccess access = access()) {
            SettingsReader reader = new SettingsReader(access);
            ClusterState state = reader.state();
            ClusterSettings present = state.settings();
            MeasuredGap measured = GapRules.measured(state);
            Timing asked;
            try {
                asked = asked(present.timing(), measured);
            } catch (IllegalArgumentException impossible) {
                return refused(present, null, impossible.getMessage());
            }
            long made = base == null ? present.version() : base;
            ClusterSettings next = present.next(made, asked, change.who(), change.why()).withGap(asked.isQuick() ? measured : null);
            String refusal = refusalOf(access, next);
            if (refusal != null) {
                return refused(present, next, refusal);
            }
            if (asked.isQuick()) {
                screen().progress("profile quick: " + measured.words()
                        + (measured.losses() < MeasuredGap.ENOUGH ? ". Measure it with './holdfast settings rehearse'" : ""));
            }
            return check ? checked(reader, present, next) : set(access, reader, present, next);
        }
    }

    private static String refusalOf(ClusterAccess access, ClusterSettings next) {
        if (next.gap() != null && !access.codecs().of(TopicCatalogue.CLUSTER_SETTINGS).carriesAllOf(next)) {
            return "profile quick needs this release's schemas. When all nodes run this release, run './holdfast schemas register'";
        }
        return TimingRule.refusalOf(next.timing(), next.gap());
    }

    private Timing asked(Timing present, MeasuredGap measured) {
        TimingEdit edit = new TimingEdit(present);
        if (profile != null) {
            edit.profile(profile);
        }
        if (Timing.QUICK.profile().equals(profile)) {
            edit.set("lease=" + TimingRule.leaseFor(Timing.QUICK, measured).toMillis() + "ms");
        }
        assignments.forEach(edit::set);
        return edit.done();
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

    private int checked(SettingsReader reader, ClusterSettings present, ClusterSettings next) {
        List<String> notYet = reader.notYet(present.version());
        boolean stale = next.version() != present.version() + 1;
        if (stale || !notYet.isEmpty()) {
            return refused(present, next, stale
                    ? "version " + present.version() + " is in force, not " + (next.version() - 1)
                    : String.join(", ", notYet) + " do not run version " + present.version() + " yet. Try again later");
        }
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

    private int set(ClusterAccess access, SettingsReader reader, ClusterSettings present, ClusterSettings next) {
        if (!screen().isJson()) {
            differences(present.timing(), next.timing());
        }
        Operator.Answer answer = change.operator(access).change(next);
        int code = Change.show(screen(), answer);
        if (answer.accepted()) {
            awaitTakenOn(reader, next.version());
        }
        return code;
    }

    /** It is in force either way; whoever waits is told when every live node runs it. */
    private void awaitTakenOn(SettingsReader reader, long version) {
        boolean all = Waiting.until(() -> reader.notYet(version).isEmpty(), change.timeout(), BETWEEN_LOOKS);
        screen().progress(all
                ? "every live node runs version " + version
                : String.join(", ", reader.notYet(version)) + " do not run version " + version
                        + " yet. Until they do, fencing uses the timing in their own heartbeats");
    }
}
