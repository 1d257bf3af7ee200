package dev.holdfast.fencing;

import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.safety.CutRule.Verdict;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Whether one order still stands on this node (F3). An incarnation outlives a long pause, and regains its lease, perhaps before it
 * has read that the order was withdrawn meanwhile. So the first "no" is final, and a pause between two looks is one.
 */
final class OrderWatch implements Supplier<Verdict> {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final FenceHost host;
    private final Supplier<Verdict> rule;
    private Verdict verdict;
    private Duration lookedAt;

    private OrderWatch(FenceHost host, Supplier<Verdict> rule, Verdict first, Duration at) {
        this.host = host;
        this.rule = rule;
        this.verdict = first;
        this.lookedAt = at;
    }

    /** Waits for the lease for as long as the order may be begun: an order often follows a failover of the log. */
    static OrderWatch begin(PowerOrder order, FenceHost host, Supplier<Verdict> rule) throws InterruptedException {
        while (true) {
            Verdict verdict = rule.get();
            Duration now = host.clock();
            boolean isLate = CutRule.isLate(order, now);
            if (verdict != Verdict.NO_LEASE || isLate || order.beginBy() == null) {
                return new OrderWatch(host, rule, verdict == Verdict.CARRY_OUT && isLate ? Verdict.LATE : verdict, now);
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
    }

    @Override
    public synchronized Verdict get() {
        if (verdict == Verdict.CARRY_OUT) {
            Verdict found = rule.get();
            Duration now = host.clock();
            verdict = now.minus(lookedAt).compareTo(host.logPatience()) < 0 ? found : Verdict.STOOD_STILL;
            lookedAt = now;
        }
        return verdict;
    }
}
