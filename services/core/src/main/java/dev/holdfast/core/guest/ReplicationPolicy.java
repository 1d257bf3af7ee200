package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;
import java.util.List;

/**
 * How often the guest's volume is copied to the other nodes, and how much of it is kept.
 *
 * @param interval      from one snapshot to the next, 1 s to 24 h: roughly the data a lost node costs
 * @param maxPause      a snapshot for which the guest would have to be paused longer is dropped, 10 ms to 2 s (the guard
 *                      thaws a guest after 2 s whatever happens)
 * @param keep          snapshots kept at the node that runs the guest, 1 to 100
 * @param keepTargets   complete snapshots kept at each other node, 1 to 100
 * @param keepDivergent a divergent branch is deleted after so much log time, 1 h to 3650 days; {@code null}: never
 * @param hook          makes snapshots application-consistent; {@code null}: they are as after a crash
 * @param targets       the nodes that hold the volume: the guest runs on one, the others get replicas; empty means all
 * @param hookTimeout   without a hook: how long a machine's agent may take to freeze it, 100 ms to 1 m; {@code null}: the usual time
 */
public record ReplicationPolicy(
        Duration interval, Duration maxPause, int keep, int keepTargets, Duration keepDivergent, FreezeHook hook,
        List<String> targets, Duration hookTimeout, Mode mode) implements Buildable<ReplicationPolicy> {

    /** Whether a second node also has each write before the guest sees it done. */
    public enum Mode { SNAPSHOTS, SYNCHRONOUS }

    /** Every minute, at most 500 ms of pause, 3 snapshots kept everywhere, divergent branches for ever. */
    public static final ReplicationPolicy DEFAULT = builder().build();

    public ReplicationPolicy {
        Checks checks = new Checks()
                .between("interval", interval, Duration.ofSeconds(1), Duration.ofHours(24))
                .between("maxPause", maxPause, Duration.ofMillis(10), Duration.ofSeconds(2))
                .between("keep", keep, 1, 100)
                .between("keepTargets", keepTargets, 1, 100);
        if (keepDivergent != null) {
            checks.between("keepDivergent", keepDivergent, Duration.ofHours(1), Duration.ofDays(3650));
        }
        if (hookTimeout != null) {
            checks.between("hookTimeout", hookTimeout, Duration.ofMillis(100), Duration.ofMinutes(1));
        }
        checks.given("mode", mode);
        checks.given("targets", targets);
        if (targets != null) {
            NodeRules.checkNames(checks, "targets", targets);
            checks.that(targets.size() != 1, "targets", targets.toString(),
                    "must name at least two nodes: the one that runs the guest and one for a replica");
        }
        checks.refuseIfAny();
        targets = List.copyOf(targets);
    }

    public static RecordBuilder<ReplicationPolicy> builder() {
        return RecordBuilder.of(ReplicationPolicy.class)
                .set(ReplicationPolicy::interval, Duration.ofMinutes(1))
                .set(ReplicationPolicy::maxPause, Duration.ofMillis(500))
                .set(ReplicationPolicy::mode, Mode.SNAPSHOTS)
                .set(ReplicationPolicy::keep, 3)
                .set(ReplicationPolicy::keepTargets, 3);
    }

    /** Whether the node is to hold the volume. A replica left on another node only gets older. */
    public boolean isTarget(String node) {
        return targets.isEmpty() || targets.contains(node);
    }

    public boolean isSynchronous() {
        return mode == Mode.SYNCHRONOUS;
    }
}
