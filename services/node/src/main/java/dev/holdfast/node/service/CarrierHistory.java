package dev.holdfast.node.service;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns looks at the interfaces into the state of each carrier, and says which look cannot wait for a heartbeat. */
final class CarrierHistory {

    private static final Logger LOG = LoggerFactory.getLogger(CarrierHistory.class);

    /** One for DROPPED and one for DOWN. With more, a flapping link would make its node suspect the others. */
    private static final int MOST_URGENT = 2;

    private static final Duration MOST_URGENT_WITHIN = Duration.ofSeconds(10);

    private final Predicate<HostInterface> isBridge;
    private final Deque<Duration> urgentAt = new ArrayDeque<>();
    private Map<List<String>, Seen> seen = Map.of();

    private record Seen(Carrier carrier, Duration since) {}

    /** The interfaces as heartbeats name them, and whether a heartbeat should go out now. */
    record Look(List<HostInterface> interfaces, boolean isUrgent) {}

    CarrierHistory(Predicate<HostInterface> isBridge) {
        this.isBridge = isBridge;
    }

    /** Takes what the kernel says at that time of a monotonic clock. */
    Look next(List<HostInterface> found, Duration now) {
        Map<List<String>, Seen> next = new HashMap<>();
        boolean isLost = false;
        for (HostInterface each : found) {
            Seen before = seen.getOrDefault(each.names(), new Seen(each.carrier(), now));
            Seen after = after(before, each, now);
            isLost |= after.carrier() != before.carrier() && !after.carrier().isPresent();
            next.put(each.names(), after);
        }
        seen = next;
        return new Look(
                found.stream()
                        .map(each -> each.with(next.get(each.names()).carrier()))
                        .toList(),
                isLost && mayHurry(now));
    }

    private Seen after(Seen before, HostInterface found, Duration now) {
        boolean waitsLonger = before.carrier() == Carrier.DROPPED && isBridge.test(found);
        Carrier carrier = before.carrier()
                .next(
                        found.carrier().isPresent(),
                        now.minus(before.since()),
                        waitsLonger ? Carrier.BRIDGE_DOWN_AFTER : Carrier.DOWN_AFTER);
        if (carrier == before.carrier()) {
            return before;
        }
        LOG.info("interface={} carrier={}", found.names().getFirst(), carrier);
        return new Seen(carrier, now);
    }

    private boolean mayHurry(Duration now) {
        urgentAt.removeIf(then -> now.minus(then).compareTo(MOST_URGENT_WITHIN) >= 0);
        return urgentAt.size() < MOST_URGENT && urgentAt.add(now);
    }
}
