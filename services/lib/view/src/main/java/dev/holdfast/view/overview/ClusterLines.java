package dev.holdfast.view.overview;

import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import java.util.ArrayList;
import java.util.List;

/** The cluster as a whole, for people and programs. */
public final class ClusterLines {

    /** Findings shown above the tables. */
    private static final int MOST = 10;

    private ClusterLines() {}

    /** @param when of what moment this is: {@code now}, {@code 3 m ago} */
    public static List<String> text(String name, Overview overview, String when) {
        return text(name, overview, when, true);
    }

    /** @param isWide whether to say where the log stands */
    public static List<String> text(String name, Overview overview, String when, boolean isWide) {
        ClusterState state = overview.state();
        ClusterHealth health = MaskedHealth.of(overview);
        List<String> lines = new ArrayList<>();
        lines.add(health.isWell()
                ? "All is well, as of " + when + ": " + health.summary() + "."
                : "NOT WELL, as of " + when + ":");
        health.findings().stream().limit(MOST).forEach(finding -> lines.add(
                "  " + finding.says() + (finding.advice().isEmpty() ? "" : ". To do: " + finding.advice())));
        if (health.findings().size() > MOST) {
            lines.add("  and " + (health.findings().size() - MOST) + " more: see below, or './holdfast doctor'");
        }
        ClusterSettings settings = state.settings();
        lines.add("Cluster " + name + (settings == null
                ? ": no settings yet"
                : ": " + state.liveVoters() + " of " + settings.voters().size() + " voters "
                        + (health.isCurrent() ? "" : "were ") + "live, profile "
                        + settings.timing().profile() + " (" + fencing(state) + ")" + (isWide ? position(state) : "")));
        overview.versions().sharedBy(overview.nodes().stream().map(NodeState::name).toList())
                .ifPresent(version -> lines.add("All nodes run Holdfast " + version + "."));
        return lines;
    }

    private static String position(ClusterState state) {
        return ", settings v" + state.settings().version() + ", log offset " + state.logOffset() + ", " + state.decisions() + " decisions";
    }

    /** How old the newest heartbeat is, in words. */
    public static String when(Overview overview) {
        if (overview.age() == null) {
            return "an unknown time ago";
        }
        return overview.age().isZero() ? "now" : Span.of(overview.age()) + " ago";
    }

    public static Fields fields(String name, Overview overview) {
        ClusterState state = overview.state();
        boolean cold = state.coldStart() != null && state.coldStart().noticed();
        ClusterSettings settings = state.settings();
        ClusterHealth health = MaskedHealth.of(overview);
        return Fields.of("name", name)
                .and("well", health.isWell())
                .and("headline", health.headline())
                .and("findings", health.findings().stream().map(ClusterLines::finding).toList())
                .and("current", health.isCurrent())
                .and("ageMs", overview.age())
                .and("voters", settings == null ? List.of() : settings.voters())
                .and("liveVoters", settings == null || !health.isCurrent() ? 0 : state.liveVoters())
                .and("profile", settings == null ? null : settings.timing().profile())
                .and("settingsVersion", settings == null ? null : settings.version())
                .and("frozen", state.frozen() == null ? null : state.frozen().reason())
                .and("suspended", state.suspended())
                .and("coldStart", cold)
                .and("awaited", cold ? overview.awaited() : List.of())
                .and("coldStartLeftMs", cold ? overview.coldStartLeft() : null)
                .and("onPromises", overview.guests().stream().filter(overview::isOnPromises).map(GuestState::name).toList())
                .and("logOffset", state.logOffset())
                .and("decisions", state.decisions());
    }

    private static Fields finding(Finding finding) {
        return Fields.of("area", finding.area())
                .and("subject", finding.subject())
                .and("fails", finding.fails())
                .and("says", finding.says())
                .and("advice", finding.advice());
    }

    private static String fencing(ClusterState state) {
        ClusterSettings settings = state.settings();
        return state.plans().disarming() != null ? "disarmed"
                : state.isAlone() ? "nothing can fail over"
                : "fenced after " + Span.of(settings.timing().silenceUntilFenced())
                        + (settings.fencing() == null ? "" : ", sooner by a power cut");
    }
}
