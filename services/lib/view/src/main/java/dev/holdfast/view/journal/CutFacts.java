package dev.holdfast.view.journal;

import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.Told;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What {@code why} says of a fence that an agent proved: the order, who cut by which level, and how long each step took. */
public final class CutFacts {

    private final Explanation explanation;
    private final Told read;
    private final FenceEvent.PowerReadOff off;

    private CutFacts(Explanation explanation, Told read) {
        this.explanation = explanation;
        this.read = read;
        this.off = (FenceEvent.PowerReadOff) read.decision().event();
    }

    /** Empty unless the answer is such a fence. */
    public static Optional<CutFacts> of(Explanation explanation) {
        Told main = explanation.decision();
        if (main == null
                || !(main.decision().event() instanceof NodeEvent.NodeFenced fenced)
                || main.decision().cause().rule() != Rule.POWER_OFF) {
            return Optional.empty();
        }
        var input = main.decision().cause().input();
        return explanation.chain().stream()
                .filter(told -> told.decision().event() instanceof FenceEvent.PowerReadOff off
                        && off.node().equals(fenced.node())
                        && told.decision().cause().input().equals(input))
                .findFirst()
                .map(read -> new CutFacts(explanation, read));
    }

    public Fields fields() {
        return Fields.of("order", off.order())
                .and("by", off.by())
                .and("level", off.level())
                .and("tookMs", off.took())
                .and("suspectedToOrderedMs", untilOrdered().orElse(null))
                .and("orderedToOffMs", untilOff().orElse(null));
    }

    List<WhyAnswer.Fact> facts() {
        List<String> steps = new ArrayList<>();
        untilOrdered().ifPresent(took -> steps.add(Span.of(took) + " from the suspicion to the order"));
        untilOff().ifPresent(took -> steps.add(Span.of(took) + " from the order to the proof"));
        return List.of(
                new WhyAnswer.Fact(
                        "cut", "order " + off.order() + ", carried out by " + off.by() + " over level " + off.level()),
                new WhyAnswer.Fact(
                        "steps",
                        (steps.isEmpty() ? "" : String.join(", ", steps) + ", by the nodes' clocks; ")
                                + "the agent took " + Span.of(off.took())));
    }

    private Optional<Duration> untilOrdered() {
        return order().flatMap(order -> suspicionBefore(order).flatMap(suspicion -> between(suspicion, order)));
    }

    private Optional<Duration> untilOff() {
        return order().flatMap(order -> between(order, read));
    }

    private Optional<Told> order() {
        return explanation.chain().stream()
                .filter(told ->
                        told.decision().event() instanceof FenceEvent.FenceNode order && order.order() == off.order())
                .findFirst();
    }

    /** Only an order for a silent node follows a suspicion. */
    private Optional<Told> suspicionBefore(Told order) {
        CutPurpose purpose = ((FenceEvent.FenceNode) order.decision().event()).purpose();
        return explanation.chain().reversed().stream()
                .filter(told -> purpose == CutPurpose.FAILURE
                        && told.decision().sequence() < order.decision().sequence())
                .filter(told -> told.decision().event() instanceof NodeEvent.NodeSuspected suspected
                        && suspected.node().equals(off.node()))
                .findFirst();
    }

    /** Empty if the clocks contradict each other. */
    private static Optional<Duration> between(Told earlier, Told later) {
        return Optional.of(Duration.between(earlier.at(), later.at())).filter(took -> !took.isNegative());
    }
}
