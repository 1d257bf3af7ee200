package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.power.FencingEnds;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.Requests;
import dev.holdfast.simulator.world.World;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** What goes wrong with power fencing. Most of it matters only while a node is silent, so that often comes with it. */
public final class PowerStrikes {

    private final World world;
    private final Requests requests;
    private final BooleanSupplier calm;

    /** @param calm whether nothing new happens any more */
    public PowerStrikes(World world, Requests requests, BooleanSupplier calm) {
        this.world = world;
        this.requests = requests;
        this.calm = calm;
    }

    public void strike(Fault fault, Chance chance, Machine machine, long span) {
        long until = world.now() + chance.between(span / 2, 2 * span);
        switch (fault) {
            case AGENT_HANGS -> chance.of(world.machines).agentsHangUntil = until;
            case AGENT_LATE -> {
                for (PowerSwitch each : machine.supply.switches()) {
                    each.lateUntil = until;
                    each.lateBy = chance.millis(500, 8_000);
                }
            }
            case BMC_SILENT -> {
                world.struck(fault);
                machine.supply.bmc.silentUntil = until;
            }
            case PDU_CONFUSED -> confuse(machine, until);
            case OUTLET_TOUCHED ->
                machine.supply
                        .switches()
                        .forEach(each -> each.touchedAfter =
                                chance.oneIn(3) ? 0 : chance.millis(10, chance.oneIn(4) ? 5_000 : 700));
            case ORDER_RE_READ -> {
                if (machine.life != null && machine.life.readPowerOrdersAgain()) {
                    world.struck(fault);
                }
            }
            case FENCER_DIES ->
                world.rack.traps.add(
                        (fencer, order) -> world.in(chance.millis(0, 1_200), () -> die(chance, fencer, span)));
            case UNASKED_REPORT -> world.rack.traps.add((fencer, order) -> reportUnasked(chance, fencer, order));
            case FENCE_COMMAND -> command(chance, machine);
            case LEVEL_CHANGED -> changeLevel(chance, machine);
            case LEVEL_LIES -> {
                world.struck(fault);
                world.rack.moveCables(machine);
                // The BMC would tell the truth first.
                machine.supply.bmc.silentUntil = until;
            }
            default -> throw new IllegalArgumentException(fault.id() + " is no fault of power fencing");
        }
        if (!chance.oneIn(3)) {
            long after = chance.millis(0, fault == Fault.LEVEL_CHANGED ? 6_000 : 1_000);
            // F9 matters only to a node that still reads.
            world.in(after, () -> silence(chance, machine, span, fault == Fault.LEVEL_LIES));
        }
    }

    /** Sometimes the link is back just while the power is cut. */
    private void silence(Chance chance, Machine machine, long span, boolean stillReads) {
        if (machine.powered && !calm.getAsBoolean()) {
            world.note(() -> machine + ": cut off from the log");
            machine.link.cut(true, !stillReads);
            world.in(chance.between(Chance.SECOND, chance.oneIn(2) ? span / 2 : 2 * span), machine.link::heal);
            if (chance.oneIn(3)) {
                world.rack.traps.add((fencer, order) -> world.in(chance.millis(0, 1_500), machine.link::heal));
            }
        }
    }

    /** Assumed: a device that told the truth a moment ago tells it now. So it does not begin in the middle of a cut. */
    private void confuse(Machine machine, long until) {
        NodeState node = world.committed().node(machine.name);
        if (node.isLive() && FencingEnds.underWay(node) == null) {
            world.struck(Fault.PDU_CONFUSED);
            machine.supply.outlets.forEach(outlet -> outlet.confusedUntil = until);
        }
    }

    private void die(Chance chance, Machine fencer, long span) {
        if (calm.getAsBoolean()) {
            return;
        }
        world.struck(Fault.FENCER_DIES);
        if (chance.oneIn(2)) {
            fencer.crashServices();
        } else {
            fencer.powerOff();
            world.in(chance.between(Chance.SECOND, span), fencer::powerOn);
        }
    }

    /** It is all but the answer: from another node, or to another order. */
    private void reportUnasked(Chance chance, Machine fencer, FenceNode order) {
        boolean otherNode = chance.oneIn(2);
        String by = otherNode
                ? chance.of(world.machines.stream()
                                .filter(other -> other != fencer)
                                .toList())
                        .name
                : fencer.name;
        long number = otherNode ? order.order() : order.order() - 1;
        world.struck(Fault.UNASKED_REPORT);
        world.log.write(
                world.log.fenceReports,
                order.node(),
                new FenceReport(
                        order.node(),
                        order.incarnation(),
                        true,
                        by,
                        "off",
                        number,
                        order.levels().getFirst(),
                        Duration.ZERO));
    }

    /** Assumed: while a wrong level is tested, its node does not lose its power by chance. So wrong ones are tested without faults. */
    private void command(Chance chance, Machine machine) {
        world.struck(Fault.FENCE_COMMAND);
        List<FenceLevel> right = world.settings().fencing().levelsOf(machine.name).stream()
                .filter(level -> world.rack.leadsTo(level, machine))
                .toList();
        requests.ask(
                switch (chance.below(right.isEmpty() ? 3 : 6)) {
                    case 0 -> new OperatorCommand.CheckFencing(machine.name);
                    case 1 -> new OperatorCommand.RestorePower(machine.name);
                    case 2 -> new OperatorCommand.CutPower(machine.name, !chance.oneIn(3));
                    default ->
                        new OperatorCommand.TestFencing(
                                machine.name, chance.of(right).name());
                });
    }

    private void changeLevel(Chance chance, Machine machine) {
        ClusterSettings now = world.settings();
        FencingSettings fencing = now.fencing();
        FenceLevel other = Rack.pdu(chance.oneIn(3) ? machine.supply.outlets : world.rack.freeOutlets(1));
        Map<String, List<FenceLevel>> nodes = new TreeMap<>(fencing.nodes());
        nodes.computeIfPresent(
                machine.name,
                (node, levels) -> levels.stream()
                        .map(level -> level.name().equals(Rack.PDU) ? other : level)
                        .toList());
        world.struck(Fault.LEVEL_CHANGED);
        FencingSettings next = new FencingSettings(fencing.patience(), fencing.powerOnAfter(), null, nodes);
        world.log.write(world.log.settings, "cluster", now.nextWithFencing(next, "simulator", "simulated"));
    }
}
