package dev.holdfast.node.service;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import java.time.Duration;
import java.util.List;

/** Whether the interfaces need a look every {@link Carrier#LOOK}, or the kernel's next notice is soon enough. */
final class LookPace {

    /** The kernel holds a further notice back for up to a second. */
    static final Duration AFTER_NOTICE = Duration.ofSeconds(2);

    private Duration noticedAt;

    /** The kernel told of a change at that time of a monotonic clock. */
    void noticed(Duration now) {
        noticedAt = now;
    }

    /** A carrier that has just dropped is down after a time, and no notice tells when that is over. */
    boolean isCalm(List<HostInterface> seen, Duration now) {
        return (noticedAt == null || now.minus(noticedAt).compareTo(AFTER_NOTICE) >= 0)
                && seen.stream().noneMatch(each -> each.carrier() == Carrier.DROPPED);
    }
}
