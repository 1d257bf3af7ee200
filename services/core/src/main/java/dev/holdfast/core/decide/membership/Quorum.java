package dev.holdfast.core.decide.membership;

import dev.holdfast.core.decide.Stage;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ColdStart;
import dev.holdfast.core.state.Frozen;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;

/**
 * Second stage: may anything be decided? Settings, the majority of live voters, the freeze of R10, cold start.
 */
public final class Quorum implements Stage {

    @Override
    public void run(Turn turn) {
        if (turn.input().body() instanceof ClusterSettings settings) {
            onSettings(turn, settings);
        }
        if (turn.input().body() instanceof RaiseRules raise) {
            onRules(turn, raise);
        }
        if (turn.state().settings() == null) {
            return;
        }
        checkMajority(turn);
        checkThaw(turn);
        checkColdStart(turn);
    }

    private static void onSettings(Turn turn, ClusterSettings settings) {
        Reason refusal = SettingsRule.refusalOf(turn.state(), settings);
        if (refusal == null) {
            turn.decide(Rule.OPERATOR, new ClusterEvent.SettingsApplied(settings));
        } else {
            turn.decide(Rule.OPERATOR, refusal, text -> new ClusterEvent.SettingsRefused(settings.version(), text));
        }
    }

    /** The log states no version below 4, and none that is in force already. */
    private static void onRules(Turn turn, RaiseRules raise) {
        if (raise.version().isAtLeast(RulesVersion.V4) && !turn.state().hasRules(raise.version())) {
            turn.decide(Rule.OPERATOR, new ClusterEvent.RulesRaised(raise.version(), StoredText.of(raise.who())));
        }
    }

    private static void checkMajority(Turn turn) {
        ClusterState state = turn.state();
        int voters = state.settings().voters().size();
        int live = state.liveVoters();
        boolean reached = Majority.reached(live, voters);
        if (!reached && !state.suspended()) {
            turn.decide(Rule.MAJORITY, new ClusterEvent.DecisionsSuspended(live, voters));
        } else if (reached && state.suspended()) {
            turn.decide(Rule.MAJORITY, new ClusterEvent.DecisionsResumed(live, voters));
        }
    }

    private static void checkThaw(Turn turn) {
        ClusterState state = turn.state();
        Frozen frozen = state.frozen();
        if (frozen != null
                && frozen.since().hasPassed(Silence.longest(state), state)
                && knowsAllSinceFreeze(state)) {
            turn.decide(
                    Rule.R10_FREEZE,
                    Reason.of(
                                    "log-sound",
                                    "every node has sent a new heartbeat or is fenced, so no guest can be running unnoticed")
                            .formerly(
                                    "every node has beaten since or is fenced, and nothing from before can still run unseen"),
                    text -> new ClusterEvent.ClusterThawed(text));
        }
    }

    /** Whether each node of a frozen cluster has sent a heartbeat since, or is fenced. */
    public static boolean knowsAllSinceFreeze(ClusterState state) {
        return state.settings().nodes().stream().allMatch(node -> isKnownSince(state, node, state.frozen()));
    }

    /** A node that was added and never beat was never ordered to start anything, unless this log has lost that. */
    private static boolean isKnownSince(ClusterState state, String name, Frozen frozen) {
        NodeState node = state.node(name);
        return node.liveness() == Liveness.FENCED
                || node.lastOffset() > frozen.since().since()
                || node.liveness() == Liveness.ABSENT && !state.isVoter(name) && !PromiseRules.isPromised(state, name);
    }

    private static void checkColdStart(Turn turn) {
        ClusterState state = turn.state();
        ColdStart cold = state.coldStart();
        if (cold == null) {
            return;
        }
        int voters = state.settings().voters().size();
        if (!cold.noticed() && Majority.reached(cold.returned().size(), voters)) {
            turn.decide(Rule.COLD_START, new ClusterEvent.ColdStartNoticed(String.join(", ", cold.returned())));
        }
        cold = turn.state().coldStart();
        Duration wait = state.settings().coldStartWait();
        if (cold.noticed() && cold.returned().size() == voters) {
            turn.decide(
                    Rule.COLD_START,
                    Reason.of("all-voters-back", "every voter is back"),
                    text -> new ClusterEvent.ColdStartEnded(text));
        } else if (cold.noticed() && cold.since().hasPassed(wait, state)) {
            turn.decide(
                    Rule.COLD_START,
                    Reason.of("cold-start-timeout", "waited %s s of log time", wait.toSeconds()),
                    text -> new ClusterEvent.ColdStartEnded(text));
        }
    }
}
