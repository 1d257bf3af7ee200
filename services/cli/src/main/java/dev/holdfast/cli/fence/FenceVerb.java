package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.fencing.file.FencingFile;
import dev.holdfast.operations.fence.FollowedPower;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.SettingsReader;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.List;

/** What the commands of power fencing have in common. */
abstract class FenceVerb extends Verb {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** @throws Failure if the cluster has no settings yet */
    static ClusterState stateOf(StateReader reader) {
        return reader.read()
                .map(PresentState::state)
                .filter(state -> state.settings() != null)
                .orElseThrow(() -> Failure.noAnswer(
                        "the cluster is still starting and has no settings yet. Try again in a few seconds"));
    }

    /** @throws Failure if power fencing is off */
    static FencingSettings fencingOf(ClusterState state) {
        if (state.settings().fencing() == null) {
            throw Failure.failed(
                    "power fencing is off. Turn it on with './holdfast fence set FILE'; see " + FencingFile.EXAMPLE);
        }
        return state.settings().fencing();
    }

    /** @throws Failure if the node has none */
    static List<FenceLevel> levelsOf(ClusterState state, String node) {
        List<FenceLevel> levels = fencingOf(state).levelsOf(node);
        if (levels.isEmpty()) {
            throw Failure.failed(
                    node + " has no fence level. Add one to the file, and run './holdfast fence set FILE'");
        }
        return levels;
    }

    /** Asks for the settings, and waits until every live node runs them. */
    final Operator.Answer put(ClusterAccess access, Change change, ClusterSettings next) {
        Operator.Answer answer = change.operator(access).change(next);
        if (answer.accepted()) {
            SettingsReader reader = new SettingsReader(access);
            screen().progress("Waiting for the nodes to run version " + next.version() + " of the settings.");
            if (!Waiting.until(() -> reader.notYet(next.version()).isEmpty(), change.timeout(), BETWEEN_LOOKS)) {
                screen().progress("Not yet on: " + String.join(", ", reader.notYet(next.version())));
            }
        }
        return answer;
    }

    /** Asks for a change of a node's power, and shows each step until it is over. Returns the exit code. */
    final int follow(ClusterAccess access, Change change, OperatorCommand.FenceRequest request, Duration within) {
        if (!(request instanceof OperatorCommand.RestorePower)
                && NodeHere.find()
                        .filter(here -> here.node().equals(request.node()))
                        .isPresent()) {
            screen().progress("This command runs on " + request.node()
                    + " and ends with its power. The cluster goes on without it.");
        }
        try (Timeline events = Timeline.following(access, 0)) {
            Operator.Answer answer = change.operator(access).askAsThingsStand(request);
            if (!answer.accepted()) {
                return Change.show(screen(), answer);
            }
            screen().progress(answer.text());
            long begun = System.nanoTime();
            FollowedPower followed = new FollowedPower(request, answer, screen());
            Duration waited = Duration.ZERO;
            while (!followed.isOver() && waited.compareTo(within) < 0) {
                List<Occurrence> news = events.poll(BETWEEN_LOOKS);
                waited = Duration.ofNanos(System.nanoTime() - begun);
                for (Occurrence each : news) {
                    if (each instanceof Occurrence.Decided decided) {
                        followed.take(decided.decision().event(), waited);
                    }
                }
                followed.waited(waited);
            }
            return followed.show(waited);
        }
    }
}
