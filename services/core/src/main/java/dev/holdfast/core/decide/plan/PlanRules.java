package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.balance.Corrections;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Answers the commands of planned work, and takes its steps as the cluster's clock moves. */
public final class PlanRules {

    /** These read all guests. */
    private static final int MOVES_EVERY_SECONDS = 5;

    private PlanRules() {}

    public static Answer answer(Turn turn, OperatorCommand command, OperatorCommand.PlanRequest request) {
        if (!turn.state().hasRules(RulesVersion.V3)) {
            return Answer.no(Reason.of("nodes-not-reported", "the nodes have not reported yet; ask again in a moment"));
        }
        String who = StoredText.of(command.who());
        return switch (request) {
            case OperatorCommand.Disarm disarm ->
                DisarmRules.disarm(turn, disarm.duration(), who, StoredText.of(command.why()));
            case OperatorCommand.Arm _ -> DisarmRules.arm(turn, who, StoredText.of(command.why()));
            case OperatorCommand.StopCluster stop -> StopRules.stop(turn, who, stop.powerOff());
            case OperatorCommand.StartCluster _ -> StopRules.start(turn, who);
            case OperatorCommand.RebootCluster reboot -> RebootRules.begin(turn, who, reboot);
            case OperatorCommand.CancelReboot _ -> RebootRules.cancel(turn, who);
            case OperatorCommand.TakeOver takeOver -> Succession.answer(turn, takeOver, who);
            case OperatorCommand.SetBalancing set -> BalanceRules.set(turn, who, set.policy());
        };
    }

    /** @param before the clock at the beginning of the turn */
    public static void run(Turn turn, Duration before) {
        Duration now = turn.state().clock().now();
        if (now.equals(before)) {
            return;
        }
        DisarmRules.step(turn, now.minus(before));
        UpsRules.discountStall(turn, now.minus(before));
        UpsRules.step(turn);
        StopRules.step(turn);
        RebootRules.step(turn);
        boolean isDue = now.toSeconds() / MOVES_EVERY_SECONDS != before.toSeconds() / MOVES_EVERY_SECONDS;
        if (isDue && !turn.state().isHalted() && !turn.state().isHeld()) {
            Corrections.run(turn);
            BalanceRules.step(turn);
        }
    }

    /** Decides it, and answers with its words. */
    static Answer accept(Turn turn, Reason reason, Function<String, Event> event) {
        turn.decide(Rule.OPERATOR, reason, event);
        return Answer.yes(reason);
    }

    static boolean hasPassed(ClusterState state, Duration since, Duration time) {
        return state.clock().now().minus(since).compareTo(time) >= 0;
    }

    /** The names of the configured nodes that are so. */
    static List<String> nodes(ClusterState state, Predicate<NodeState> which) {
        return state.settings().nodes().stream()
                .filter(name -> which.test(state.node(name)))
                .toList();
    }

    static boolean isMajority(ClusterState state, Predicate<NodeState> which) {
        return Majority.reached(
                nodes(state, which.and(node -> state.isVoter(node.name()))).size(),
                state.settings().voters().size());
    }
}
