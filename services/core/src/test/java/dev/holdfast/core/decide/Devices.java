package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fence devices of a played cluster, and the nodes that run agents on them. Each node has a BMC; a also has an outlet. */
public final class Devices {

    public static final Duration POWER_ON_AFTER = Duration.ofSeconds(30);
    public static final Duration TIMEOUT = Duration.ofSeconds(2);
    static final FenceLevel PDU =
            new FenceLevel("pdu", "fence_apc_snmp", Map.of("ip", "10.77.9.20"), Map.of(), List.of("4"), TIMEOUT);

    private final Cluster cluster;

    /** Puts the levels in force. None is tested yet. */
    public Devices(Cluster cluster, Duration patience, Duration powerOnAfter) {
        this.cluster = cluster;
        Map<String, List<FenceLevel>> nodes = new HashMap<>();
        cluster.machines
                .keySet()
                .forEach(node -> nodes.put(node, node.equals("a") ? List.of(bmc(node), PDU) : List.of(bmc(node))));
        set(new FencingSettings(patience, powerOnAfter, null, nodes));
    }

    public Devices(Cluster cluster) {
        this(cluster, null, POWER_ON_AFTER);
    }

    public static FenceLevel bmc(String node) {
        return new FenceLevel(
                "bmc", "fence_ipmilan", Map.of("ip", "bmc-" + node), Map.of("password", "bmc"), List.of(), TIMEOUT);
    }

    public static String guid(String node) {
        return node + "123456789abcdef0011223344556677";
    }

    /** Asks for these settings. If they come into force, the nodes take them on and say so. */
    public void set(FencingSettings fencing) {
        ClusterSettings next = cluster.state().settings().nextWithFencing(fencing, "test", "test");
        cluster.read("cluster.settings", "cluster", next);
        if (cluster.state().settings().equals(next)) {
            cluster.machines.values().forEach(machine -> machine.takesOn(next));
            cluster.beatsFor(Cluster.TIMING.beat());
        }
    }

    /** Asks for other levels of one node. */
    public void set(String node, FenceLevel... levels) {
        FencingSettings now = cluster.state().settings().fencing();
        Map<String, List<FenceLevel>> nodes = new HashMap<>(now.nodes());
        nodes.put(node, List.of(levels));
        set(new FencingSettings(now.patience(), now.powerOnAfter(), now.retest(), nodes));
    }

    /** The node names its BMC, and all others read the same one as on. */
    public Devices withOwnBmc(String node) {
        cluster.machines
                .keySet()
                .forEach(by -> read(node, "bmc", by, by.equals(node) ? Power.UNKNOWN : Power.ON, guid(node)));
        return this;
    }

    public void read(String node, String level, String by, Power power, String machine) {
        String digest = cluster.state()
                .settings()
                .fencing()
                .level(node, level)
                .orElseThrow()
                .digest();
        cluster.report(new FenceCheck(node, level, by, digest, power, machine, Duration.ZERO, "", Instant.EPOCH, null));
    }

    /** The node that was asked says that the first level of the order reads off. */
    public void prove(FenceNode order) {
        cluster.report(new FenceReport(
                order.node(),
                order.incarnation(),
                true,
                order.by(),
                "",
                order.order(),
                order.levels().getFirst(),
                Duration.ofMillis(900)));
    }

    public void prove() {
        prove(cluster.last(FenceNode.class));
    }

    void fail(FenceNode order) {
        cluster.report(new FenceReport(
                order.node(), order.incarnation(), false, order.by(), "no answer", order.order(), "", TIMEOUT));
    }

    public void fail() {
        fail(cluster.last(FenceNode.class));
    }

    /** Answers the newest order to switch on. */
    public void switchOn(boolean works) {
        PowerOnNode order = cluster.last(PowerOnNode.class);
        cluster.report(new PowerOnReport(order.node(), order.order(), order.by(), works, works ? "on" : "no answer"));
    }

    /** The nodes that are up beat until one more such event is decided, and at most for three minutes. */
    public <E extends Event> E await(Class<E> kind) {
        int before = cluster.events(kind).size();
        for (int beats = 0; beats < 360 && cluster.events(kind).size() == before; beats++) {
            cluster.beatsFor(Cluster.TIMING.beat());
        }
        assertThat(cluster.events(kind))
                .as("%s among %s", kind.getSimpleName(), cluster.events())
                .hasSizeGreaterThan(before);
        return cluster.last(kind);
    }

    public LevelState level(String node, String level) {
        return cluster.node(node).fencing().levels().get(level);
    }

    public ClusterEvent.CommandAnswered ask(OperatorCommand.Request request) {
        return cluster.ask("ann", request, null);
    }
}
