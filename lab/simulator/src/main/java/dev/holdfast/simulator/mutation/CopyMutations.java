package dev.holdfast.simulator.mutation;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.List;

/** Ways in which a good copy is given up (rules R11 and R12). Release 0.3 made these mistakes. */
final class CopyMutations {

    private CopyMutations() {}

    static Parts logDeletedAtRestart() {
        return new Parts() {
            @Override
            public boolean mayDelete(CopyRule.WriteLog log, String node, GuestState guest) {
                return guest.lastWriter() != null && guest.lastWriter().epoch() > log.epoch()
                        || super.mayDelete(log, node, guest);
            }
        };
    }

    /** A start that is refused for its volume counts as any refusal, and a node's check of a volume for nothing. */
    static Parts damageIgnored() {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                return switch (input.body()) {
                    case GuestReport.VolumeChecked _ -> new DecisionMaker.Outcome(state, List.of());
                    case GuestReport.StartFailed failed
                    when failed.damage() != null && !failed.noVolume() ->
                        super.decide(state, DecisionMutations.with(input, asRefusal(failed)));
                    default -> super.decide(state, input);
                };
            }
        };
    }

    private static GuestReport asRefusal(GuestReport.StartFailed failed) {
        return new GuestReport.StartFailed(
                failed.guest(),
                failed.epoch(),
                failed.node(),
                failed.incarnation(),
                failed.at(),
                true,
                false,
                failed.damage());
    }
}
