package dev.holdfast.e2e;

import dev.holdfast.core.fence.LevelState;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.PowerFencing;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The BMCs and the PDU of a scenario on real processes. */
final class PowerDevices implements AutoCloseable {

    private final Bmcs bmcs;
    private final Pdu pdu;
    private final List<String> nodes;

    /** They outlive that test cluster as long as its nodes do. */
    PowerDevices(TestCluster cluster) throws IOException {
        bmcs = Bmcs.start(cluster.processes(), Duration.ZERO);
        pdu = new Pdu(cluster.processes(), bmcs);
        nodes = cluster.machines().config().nodes();
    }

    Pdu pdu() {
        return pdu;
    }

    int cutsOfRunningNodes() {
        return bmcs.cutsOfRunningNodes();
    }

    /** Gives that node these levels, and tests those that are not tested yet. Only a node with a guest is ever cut. */
    void putToUse(TestCluster cluster, String node, PowerFencing fencing) throws IOException {
        List<String> levels = fencing.levels().stream()
                .map(name -> "bmc".equals(name) ? bmcs.level(node) : pdu.level(node))
                .toList();
        String powerOnAfter = fencing.powerOnAfter().isZero()
                ? "never"
                : fencing.powerOnAfter().toSeconds() + "s";
        String text = "powerOnAfter: %s%nnodes: {%s: %s}%n".formatted(powerOnAfter, node, levels);
        cluster.holdfast(
                ExitCode.OK,
                "fence",
                "set",
                Files.writeString(cluster.folder().resolve("fencing.yaml"), text)
                        .toString());
        for (String level : fencing.levels()) {
            cluster.awaitCalm();
            Map<String, LevelState> known =
                    cluster.state().orElseThrow().node(node).fencing().levels();
            if (!known.get(level).isTested()) {
                cluster.holdfast(ExitCode.OK, "fence", "test", node, "--level", level);
            }
        }
        cluster.awaitCalm();
        cluster.holdfast(ExitCode.OK, "fence", "check");
    }

    /** Does its part of an action. A BMC hangs on the plug of its machine. */
    void perform(Action action) {
        try {
            switch (action) {
                case Action.PowerOff off -> bmcs.of(off.node()).unplug();
                case Action.SilenceBmc silent -> bmcs.of(silent.node()).unplug();
                case Action.HangAgents hung -> pdu.ignore(hung.node());
                default -> {}
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** All devices answer, and read every node as on. Whoever calls this starts the nodes. */
    void reset() throws IOException {
        for (String node : nodes) {
            pdu.reset(node);
            bmcs.of(node).chassis().pressButton();
            bmcs.of(node).plugIn();
        }
    }

    @Override
    public void close() {
        pdu.close();
        bmcs.close();
    }
}
