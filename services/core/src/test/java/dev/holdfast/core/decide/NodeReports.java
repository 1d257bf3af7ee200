package dev.holdfast.core.decide;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What nodes of this release report about themselves and their guests. */
public final class NodeReports {

    static final long MEMORY = 8L << 30;

    private NodeReports() {}

    /** Every node says that it lacks nothing, and the rules of this release apply. */
    public static Cluster ready(Cluster cluster) {
        cluster.machines.keySet().forEach(node -> lacks(cluster, node, Map.of()));
        cluster.mark();
        return cluster;
    }

    public static void lacks(Cluster cluster, String node, Map<String, String> lacks) {
        Machine machine = cluster.machine(node);
        cluster.report(new ReadinessReport(node, machine.incarnation, machine.clock(cluster.world()), MEMORY, lacks));
    }

    /** From its next heartbeat on, the witness says that the node's guard has just asked it for a promise. */
    public static void hears(Cluster cluster, String witness, String node) {
        Machine asker = cluster.machine(node);
        HeardGuard heard = new HeardGuard(
                true, Duration.ZERO, ServicesState.RESTARTING, asker.incarnation, asker.clock(cluster.world()));
        cluster.machine(witness).guard = new GuardReport(Map.of(node, heard), true, Map.of(), null);
    }

    public static void alive(Cluster cluster, LifeSign sign) {
        Runner runner = cluster.db().runners().getFirst();
        cluster.report(new GuestReport.GuestAlive(
                "db", runner.epoch(), runner.node(), runner.incarnation(), clock(cluster, runner), sign, "in a test"));
    }

    public static void cards(Cluster cluster, boolean connected) {
        Runner runner = cluster.db().runners().getFirst();
        String detail = connected ? "its card is back" : "its card is off";
        cluster.report(new GuestReport.CardsChecked(
                "db", runner.epoch(), runner.node(), runner.incarnation(), clock(cluster, runner), connected, detail));
    }

    public static void shutsDown(Cluster cluster) {
        Runner runner = cluster.db().runners().getFirst();
        cluster.machine(runner.node()).running.remove("db");
        cluster.report(new GuestReport.GuestStopped(
                        "db",
                        runner.epoch(),
                        runner.node(),
                        runner.incarnation(),
                        clock(cluster, runner),
                        false,
                        "powered off")
                .afterShutdown());
    }

    /** Time passes and orders are carried out, but these nodes refuse every start. */
    public static void passes(Cluster cluster, int seconds, String... refusing) {
        for (int second = 0; second < seconds; second++) {
            cluster.beatsFor(Duration.ofSeconds(1));
            while (!cluster.orders.open().isEmpty()) {
                if (cluster.orders.open().getFirst() instanceof GuestEvent.StartGuest start
                        && List.of(refusing).contains(start.node())) {
                    cluster.orders.forgetAll();
                    Runner runner = new Runner(start.node(), start.incarnation(), start.epoch());
                    cluster.report(new GuestReport.StartFailed(
                            "db",
                            start.epoch(),
                            start.node(),
                            start.incarnation(),
                            clock(cluster, runner),
                            true,
                            false,
                            "no bridge",
                            true));
                } else {
                    cluster.orders.carryOutNext();
                }
            }
        }
    }

    private static Duration clock(Cluster cluster, Runner runner) {
        return cluster.machine(runner.node()).clock(cluster.world());
    }
}
