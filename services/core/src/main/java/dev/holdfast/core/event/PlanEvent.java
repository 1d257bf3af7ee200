package dev.holdfast.core.event;

import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.RollingReboot;

/** A step of planned work, with the new state of that work; null once it is over. */
public sealed interface PlanEvent extends ClusterEvent {

    String says();

    @Override
    default String summary() {
        return says();
    }

    /** The cluster is disarmed, or armed again. */
    record DisarmingChanged(Disarming disarming, String says) implements PlanEvent {}

    /** The stop of the whole cluster begins, goes on or ends. */
    record StopChanged(ClusterStop stop, String says) implements PlanEvent {}

    /** A rolling reboot begins, goes on or ends. */
    record RebootChanged(RollingReboot reboot, String says) implements PlanEvent {}

    /** Balancing is set, or has found something. */
    record BalancingChanged(Balancing balancing, String says) implements PlanEvent {}

    /** A host has reported something new. */
    record HostChanged(String node, HostState host, String says) implements PlanEvent {}
}
