package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.text.StoredText;
import org.jspecify.annotations.NullMarked;

/** Records that a new cluster takes over from an old one. Its epochs go on above those of the old cluster (rule T3). */
@NullMarked
final class Succession {

    /** Leaves room for more starts than any cluster will see. */
    private static final long MOST_EPOCHS = Long.MAX_VALUE / 1_000;

    private Succession() {}

    static Answer answer(Turn turn, OperatorCommand.TakeOver request, String who) {
        ClusterState state = turn.state();
        if (!state.isAlone() || state.epochs() >= request.epochs()) {
            return Answer.no(
                    Reason.of("takeover-needs-new-cluster", "only a new cluster with one voter can take over"));
        }
        if (request.epochs() > MOST_EPOCHS) {
            return Answer.no(
                    Reason.of("takeover-epochs", "epochs is %s; the limit is %s", request.epochs(), MOST_EPOCHS));
        }
        String former = StoredText.of(request.formerCluster());
        turn.decide(Rule.OPERATOR, new ClusterEvent.TakenOver(former, request.epochs(), who));
        return Answer.yes(Reason.of("taken-over", "this cluster takes over from cluster %s", former));
    }
}
