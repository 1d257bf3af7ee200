package dev.holdfast.lab.demo;

import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.lab.power.Chassis;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.Occurrence.Decided;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Power fencing in a cluster of the demo, by fence_ipmilan and simulated BMCs, and what it did in a run. */
public final class PowerCuts implements AutoCloseable {

    private final DemoCluster cluster;
    private final Bmcs bmcs;
    private int decisionsBefore;
    private int cutsBefore;

    private PowerCuts(DemoCluster cluster, Bmcs bmcs) {
        this.cluster = cluster;
        this.bmcs = bmcs;
    }

    /**
     * Gives each node a BMC and tests it, which restarts the nodes one by one.
     *
     * @param delay what a BMC takes to switch the power off
     */
    public static PowerCuts setUp(DemoCluster cluster, Duration delay) {
        PowerCuts cuts = new PowerCuts(cluster, Bmcs.start(cluster.local(), delay));
        try {
            cluster.tell("Testing the BMC of each node");
            cuts.bmcs.putToUse(cluster::restore);
            cuts.cutsBefore = cuts.bmcs.cutsOfRunningNodes();
            return cuts;
        } catch (RuntimeException failed) {
            cuts.close();
            throw failed;
        }
    }

    /**
     * The node is about to fail.
     *
     * @param withItsBmc true for a pulled plug, false for a failure that leaves the board its power
     */
    public void beforeFailure(String node, boolean withItsBmc) {
        decisionsBefore = cluster.log().count();
        if (withItsBmc) {
            bmcs.of(node).unplug();
        }
    }

    /** To be called before the node is started again. */
    public void givePower(String node) {
        bmcs.of(node).plugIn();
        bmcs.of(node).chassis().pressButton();
    }

    /** Running nodes that lost their power since this was asked last. The victim of a run is dead before its cut. */
    public int newNeedlessCuts() {
        int before = cutsBefore;
        cutsBefore = bmcs.cutsOfRunningNodes();
        return cutsBefore - before;
    }

    /** Adds the steps of the last run, in milliseconds from the kill, and what proved the fence. */
    public Fields addTo(Fields fields, String victim, Moment pulledAt) {
        List<Decided> all = cluster.log().decisions();
        List<Decided> since = all.subList(decisionsBefore, all.size());
        Optional<Decided> ordered = since.stream()
                .filter(decided -> decided.decision().event() instanceof FenceEvent.FenceNode order
                        && order.node().equals(victim))
                .findFirst();
        Optional<Rule> rule = since.stream()
                .filter(decided -> decided.decision().event() instanceof NodeEvent.NodeFenced fenced
                        && fenced.node().equals(victim))
                .map(decided -> decided.decision().cause().rule())
                .findFirst();
        Optional<Long> off = bmcs.of(victim).chassis().cuts().stream()
                .map(Chassis.Cut::nanoTime)
                .filter(at -> at - pulledAt.nanoTime() > 0)
                .findFirst();
        return fields.and(
                        "orderedMs",
                        ordered.map(decided -> pulledAt.millisTo(decided.at())).orElse(null))
                .and("offMs", off.map(pulledAt::millisTo).orElse(null))
                .and(
                        "fencedBy",
                        rule.map(by -> by == Rule.POWER_OFF ? "power" : "silence")
                                .orElse(null));
    }

    @Override
    public void close() {
        bmcs.close();
    }
}
