package dev.holdfast.core.state;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.sorted.Sorted;
import java.util.Map;
import java.util.Optional;

/** Planned work. Each part is null while there is none of it. */
public record Plans(
        Disarming disarming, ClusterStop stop, RollingReboot reboot, Balancing balancing, Map<String, HostState> hosts)
        implements Buildable<Plans> {

    public static final Plans NONE = new Plans(null, null, null, null, Map.of());

    public Plans {
        hosts = Sorted.map(hosts);
    }

    /** What the node has reported since it booted. */
    public Optional<HostState> host(NodeState node) {
        return Optional.ofNullable(hosts.get(node.name()))
                .filter(host -> host.boot() == node.incarnation().boot());
    }

    public UpsStatus ups(NodeState node) {
        return host(node).map(host -> host.facts().ups()).orElse(UpsStatus.NONE);
    }

    /** The work that excludes other work on whole nodes; null for none. */
    public Reason underWay() {
        if (disarming != null) {
            return Reason.of("cluster-disarmed", "the cluster is disarmed; run 'arm' first");
        }
        if (stop != null) {
            return Reason.of("cluster-stopped", "the cluster is stopped; run 'cluster start' first");
        }
        return reboot == null
                ? null
                : Reason.of("reboot-unfinished", "a rolling reboot is not finished; 'cluster reboot --cancel' ends it");
    }

    /** Whether its guests have to leave or stop, because its battery is nearly empty. */
    public boolean isLosingPower(NodeState node) {
        return host(node)
                .filter(host -> host.drained() && host.facts().ups() == UpsStatus.LOW)
                .isPresent();
    }
}
