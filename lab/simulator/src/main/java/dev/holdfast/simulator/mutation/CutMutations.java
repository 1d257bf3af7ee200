package dev.holdfast.simulator.mutation;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.safety.CutRule;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Predicate;

/** The node that cuts, each time broken in one way (F3, F6 to F8). Tests of levels are spared, or no level would ever be used. */
final class CutMutations {

    private CutMutations() {}

    /** The steps of a cut, from those that are right. */
    private interface Steps {

        LevelSteps of(FenceLevel level, LevelSteps right, boolean provenBefore);
    }

    /** Parts that cut a failed node by other steps. */
    private static class Cutting extends Parts {

        private final Steps steps;

        Cutting(Steps steps) {
            this.steps = steps;
        }

        @Override
        public LevelSteps cutSteps(FenceNode order, FenceLevel level, Set<String> readOn, boolean provenBefore) {
            LevelSteps right = super.cutSteps(order, level, readOn, provenBefore);
            return order.purpose() == CutPurpose.FAILURE ? steps.of(level, right, provenBefore) : right;
        }
    }

    private static LevelSteps only(LevelSteps steps, Predicate<LevelSteps.Run> kept) {
        return new LevelSteps(steps.todo().stream().filter(kept).toList(), null);
    }

    static Parts orderReadAgain() {
        return new Parts() {
            @Override
            public CutRule.Verdict judgeCut(PowerOrder order, CutRule.Facts facts) {
                boolean done = order.order() <= facts.closed()
                        || !order.byIncarnation().equals(facts.incarnation());
                return super.judgeCut(
                        order,
                        done
                                ? new CutRule.Facts(facts.node(), order.byIncarnation(), facts.leaseHeld(), 0, null, -1)
                                : facts);
            }
        };
    }

    static Parts successBeforeOff() {
        return new Cutting((level, right, proven) ->
                only(right, run -> run.action() == LevelSteps.Action.OFF || run.expected() == Power.ON)) {
            @Override
            public boolean awaitsOff(FenceNode order) {
                return order.purpose() != CutPurpose.FAILURE;
            }
        };
    }

    static Parts cachedStatus() {
        return new Cutting((level, right, proven) -> only(right, run -> !proven));
    }

    static Parts oneOutlet() {
        return new Cutting((level, right, proven) ->
                only(right, run -> run.outlet().equals(LevelSteps.outlets(level).getFirst())));
    }

    static Parts readAsYouGo() {
        return new Cutting((level, right, proven) -> new LevelSteps(
                right.todo().stream()
                        .sorted(Comparator.comparing(run -> run.expected() == Power.ON
                                ? -1
                                : level.outlets().indexOf(run.outlet())))
                        .toList(),
                null));
    }

    static Parts alreadyOffCounts() {
        return new Cutting((level, right, proven) -> only(right, run -> run.expected() == Power.OFF));
    }
}
