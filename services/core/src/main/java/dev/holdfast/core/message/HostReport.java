package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What a node says of its host, on {@code guest.reports} under the node's name.
 *
 * @param runtime how long its battery lasts; null if it is not in use, or that is not known
 * @param order of a rolling reboot, that it has carried out last; 0 for none
 * @param failure why that failed; null if it did not
 * @param addresses those that the agent of each machine there names
 */
public record HostReport(
        String node,
        Incarnation incarnation,
        HostFacts facts,
        Duration runtime,
        Map<String, Usage> usage,
        long order,
        String failure,
        Map<String, List<String>> addresses)
        implements Message {

    public HostReport {
        usage = Sorted.map(usage);
        addresses = Sorted.map(addresses);
    }

    /** Without addresses. */
    public HostReport(
            String node,
            Incarnation incarnation,
            HostFacts facts,
            Duration runtime,
            Map<String, Usage> usage,
            long order,
            String failure) {
        this(node, incarnation, facts, runtime, usage, order, failure, Map.of());
    }

    /** Without what the schemas of release 0.3 have no place for. */
    public HostReport asOfRelease3() {
        HostFacts known = facts.with(HostFacts::charging, false).with(HostFacts::isos, List.of());
        return new HostReport(node, incarnation, known, runtime, usage, order, failure);
    }

    @Override
    public String summary() {
        return node + " reports on its host; its UPS " + facts.ups().says();
    }
}
