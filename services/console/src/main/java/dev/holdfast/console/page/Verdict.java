package dev.holdfast.console.page;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The sentence at the top of every page. It words what {@link ClusterHealth} found, unless the data is old.
 *
 * @param tone ok, warn, bad or unknown
 * @param old why the data is old: unread, problem, log or decisions; null if it is not
 * @param stood when what is shown was last true; null if it is current, or that is not known
 * @param loss the most data that the loss of one node would cost; null unless all is well and every guest has a copy
 */
public record Verdict(String tone, String old, String sentence, String detail, Instant stood, Duration loss) {

    static Verdict of(Situation situation) {
        if (situation.isOld()) {
            return old(situation);
        }
        ClusterHealth health = situation.health();
        if (health.isWell()) {
            return new Verdict(
                    "ok",
                    null,
                    situation.isPast() ? "All was well." : "All is well.",
                    health.summary() + ".",
                    null,
                    loss(situation.overview()));
        }
        OpenProblem worst = situation.needs().getFirst();
        boolean hasNoSpare = situation.overview().nodes().stream()
                .anyMatch(node -> ClusterHealth.isLastSpare(situation.state(), node));
        String sentence = situation.masked(worst.title())
                + (hasNoSpare ? ", and no other " + voter(situation.state()) + " may fail." : ".");
        // Planned work comes first, even before a failure.
        boolean fails = health.findings().stream().anyMatch(Finding::fails);
        return new Verdict(fails ? "bad" : "warn", null, sentence, counts(situation), null, null);
    }

    /** For tests and scripts: well, trouble or old. */
    public String state() {
        return old != null ? "old" : tone.equals("ok") ? "well" : "trouble";
    }

    /** For the browser's tab. */
    public String title() {
        return old != null ? "Not known" : sentence.substring(0, sentence.length() - 1);
    }

    private static String voter(ClusterState state) {
        return state.settings().nodes().size() == state.settings().voters().size() ? "node" : "voter";
    }

    private static Verdict old(Situation situation) {
        Reading reading = situation.reading();
        String problem = reading.secrets().masked(reading.problem());
        String sentence = switch (situation.old()) {
            case UNREAD -> "the log has not been read yet";
            case PROBLEM -> "the log cannot be read";
            case LOG -> situation.isPast() ? "the log stood still" : "nothing arrives from the log";
            case DECISIONS -> "nothing is being decided, so no failover is possible";
        };
        Duration age = situation.old() == Situation.Old.DECISIONS
                ? situation.counted(reading.overview().undecided())
                : situation.logAge();
        Optional<String> promised = situation.promised().says();
        return new Verdict(
                "unknown",
                situation.old().name().toLowerCase(Locale.ROOT),
                situation.promised().guests().isEmpty()
                        ? "Not known: " + sentence + "."
                        : "The log stands still, and guests run on promises.",
                promised.map(says -> says + ". ").orElse("") + problem,
                age == null ? null : situation.at().minus(age),
                null);
    }

    private static String counts(Situation situation) {
        Overview overview = situation.overview();
        List<GuestState> wanted = overview.guests().stream()
                .filter(guest -> guest.requested() == RequestedState.STARTED && !guest.removing())
                .filter(guest -> !overview.isOnPromises(guest))
                .toList();
        long promised =
                overview.guests().stream().filter(overview::isOnPromises).count();
        long answering = wanted.stream()
                .filter(guest -> GuestRow.answers(overview, guest))
                .count();
        long live = overview.nodes().stream().filter(NodeState::isLive).count();
        if (overview.nodes().isEmpty()) {
            return "";
        }
        return (wanted.isEmpty()
                        ? ""
                        : answering + " of " + wanted.size()
                                + (wanted.size() == 1 ? " guest answers. " : " guests answer. "))
                + (promised == 0 ? "" : promised + (promised == 1 ? " guest runs" : " guests run") + " on promises. ")
                + live + " of " + overview.nodes().size() + " nodes are live.";
    }

    /** The most that a running guest would lose with its node; null if none runs, or one has no copy. */
    public static Duration loss(Overview overview) {
        List<Optional<Duration>> losses = overview.guests().stream()
                .filter(guest -> guest.phase() instanceof GuestPhase.Running)
                .map(overview::recoveryPoint)
                .toList();
        return losses.contains(Optional.empty())
                ? null
                : losses.stream()
                        .flatMap(Optional::stream)
                        .max(Duration::compareTo)
                        .orElse(null);
    }
}
