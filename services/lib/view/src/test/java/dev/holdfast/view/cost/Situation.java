package dev.holdfast.view.cost;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.PowerFencing;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.simulator.world.Onlooker;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A simulated cluster with tested fence levels and watchdog devices, whose guest db runs on node a. */
final class Situation {

    private static final long GIB = 1L << 30;

    private final Map<String, LastBeats.Beat> beats = new HashMap<>();
    private final ScriptedRun run;

    Situation(GuestSpec db, String... nodes) {
        run = new ScriptedRun(
                new Setting(
                        List.of(nodes),
                        Timing.DEFAULT,
                        ClusterSettings.COLD_START_WAIT,
                        "a",
                        1,
                        new PowerFencing(List.of("bmc"), Duration.ZERO)),
                new Onlooker() {
                    @Override
                    public void committed(long nanos, List<Input> inputs) {
                        for (Input input : inputs) {
                            if (input.body() instanceof Heartbeat beat) {
                                beats.put(
                                        beat.node(),
                                        new LastBeats.Beat(beat, input.at().offset()));
                            }
                        }
                    }
                });
        run.powerOnAll();
        run.runUntil(Duration.ofSeconds(10));
        run.testLevels();
        then(new Action.Declare(db), 20);
    }

    static Situation well() {
        return new Situation(guest("db", null), "a", "b", "c");
    }

    /** @param allowed none for any node */
    static GuestSpec guest(String name, Duration maxDataLoss, String... allowed) {
        NodeRules nodes = NodeRules.builder()
                .set(NodeRules::allowed, List.of(allowed))
                .set(NodeRules::preferred, List.of("a"))
                .set(NodeRules::leaveUnfitPool, false)
                .build();
        return Guests.of(name, RestartPolicy.DEFAULT, Duration.ofSeconds(5), maxDataLoss, nodes, RequestedState.STARTED)
                .with(GuestSpec::drill, DrillPolicy.PULL);
    }

    Situation then(Action action, int seconds) {
        run.act(action);
        run.runUntil(run.now().plusSeconds(seconds));
        return this;
    }

    CostFacts facts() {
        return facts(withMemory(run.state(), Map.of()));
    }

    /** With the reports of the guards, and without added hardware. */
    CostFacts asSimulated() {
        return facts(run.state());
    }

    CostFacts facts(ClusterState state) {
        return new CostFacts(state, LastBeats.of(List.copyOf(beats.values())), Set.of(), Set.of());
    }

    /** As if each guest were a machine of 4 GiB, on nodes with so many GiB. */
    CostFacts asMachines(Map<String, Integer> gibibytes) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4 * GIB)
                .set(
                        MachineSpec::disks,
                        List.of(MachineDisk.builder()
                                .set(MachineDisk::file, "system.raw")
                                .build()))
                .build();
        ClusterState state = withMemory(run.state(), gibibytes);
        for (GuestState guest : state.guests().values()) {
            state = Fold.apply(
                    state,
                    new GuestEvent.GuestDeclared(
                            guest.name(),
                            guest.spec().toBuilder()
                                    .set(GuestSpec::command, List.of())
                                    .set(GuestSpec::machine, machine)
                                    .build()));
        }
        return facts(state);
    }

    private static ClusterState withMemory(ClusterState state, Map<String, Integer> gibibytes) {
        Map<String, NodeState> nodes = new HashMap<>();
        state.nodes().forEach((name, node) -> nodes.put(name, equipped(node, gibibytes.getOrDefault(name, 64))));
        return state.with(state.settings(), nodes);
    }

    private static NodeState equipped(NodeState node, int gibibytes) {
        return new NodeState(
                        node.name(),
                        node.incarnation(),
                        node.bootId(),
                        node.liveness(),
                        node.draining(),
                        node.maintenance(),
                        node.shutdown(),
                        node.poolVerdict(),
                        node.lastOffset(),
                        node.lastSeq(),
                        node.firstSeq(),
                        node.sentAt(),
                        node.silence(),
                        "iTCO_wdt",
                        node.settingsVersion(),
                        node.running(),
                        node.pool(),
                        new MachineHost("7.2", true, gibibytes * GIB, List.of()),
                        node.bases(),
                        node.refused(),
                        node.replaced(),
                        null,
                        null,
                        null,
                        null)
                .withFencing(node.fencing());
    }
}
