package dev.holdfast.simulator.world.power;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.PowerStep;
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
import java.util.function.LongPredicate;

/** What people do about power fencing before the faults of a run begin, and when they are over. */
public final class PowerSetup {

    private static final long LOOK = 500 * Chance.MILLI;
    private static final long FIRST_CHECKS = 8 * Chance.SECOND;

    /** Longer than a test may wait in all its stages, and than all tries to switch a node on. */
    private static final long LONGEST = 3_600 * Chance.SECOND;

    private final World world;
    private final Requests requests;
    private final LongPredicate runUntil;

    /** @param runUntil lets the world run until that time; false if nothing happens any more */
    public PowerSetup(World world, Requests requests, LongPredicate runUntil) {
        this.world = world;
        this.requests = requests;
        this.runUntil = runUntil;
    }

    /** Cables all machines, some of them wrongly, and returns the settings of those that are nodes. */
    public static FencingSettings install(World world, List<String> nodes, Chance chance) {
        world.rack = new Rack();
        List<String> both = List.of(Rack.BMC, Rack.PDU);
        List<List<String>> kinds = List.of(both, both, List.of(Rack.BMC), List.of(Rack.PDU), List.of(Rack.PDU));
        Map<String, List<FenceLevel>> levels = new TreeMap<>();
        for (Machine machine : world.machines) {
            List<FenceLevel> right = world.rack.install(machine, chance.of(kinds), 1 + chance.below(2));
            if (nodes.contains(machine.name) && !(chance.oneIn(10) && !levels.isEmpty())) {
                levels.put(machine.name, right);
            }
        }
        switch (chance.below(10)) {
            case 0 -> world.rack.swapCables(world.machines.get(0), world.machines.get(1));
            case 1 -> world.rack.swapBmcs(world.machines.get(0), world.machines.get(1));
            case 2 -> world.rack.moveCables(chance.of(world.machines));
            default -> {}
        }
        Duration patience = Duration.ofSeconds(chance.of(List.of(1, 1, 3, 6)));
        return new FencingSettings(patience, Duration.ofSeconds(chance.of(List.of(0, 10, 10, 30))), null, levels);
    }

    /** Tests the outlets of one node after the other. A BMC needs no test: its machine names it. */
    public void testLevels() {
        runUntil.test(world.now() + FIRST_CHECKS);
        world.settings()
                .fencing()
                .nodes()
                .forEach((node, levels) -> levels.forEach(level -> {
                    if (level.name().equals(Rack.PDU)) {
                        await(this::allAreLive);
                        String id = requests.ask(new OperatorCommand.TestFencing(node, level.name()));
                        await(() -> world.committed().answered().contains(id) && isQuiet());
                        runUntil.test(world.now() + 2 * Chance.SECOND);
                    }
                    boolean used = world.committed()
                            .node(node)
                            .fencingOrNone()
                            .level(level)
                            .isUsable();
                    world.invariants.power(new PowerStep.Tested(
                            node, level.name(), world.rack.leadsTo(level, world.machine(node)), used));
                }));
        await(this::allAreLive);
    }

    /** Lets all that was begun come to its end. Then somebody switches on what the log says is left off. */
    public void finish() {
        await(() -> {
            // Whoever was being stopped meanwhile is started again.
            world.machines.stream().filter(machine -> machine.stopped).forEach(Machine::start);
            return isQuiet() || !canDecide();
        });
        if (canDecide()) {
            List<String> off = world.machines.stream()
                    .filter(machine -> !machine.supply.isSwitchedOn() && leadOnlyToTheirNodes(machine))
                    .map(machine -> machine.name)
                    .toList();
            world.invariants.power(new PowerStep.Settled(world.committed(), off));
        }
        world.rack.switches().forEach(each -> each.set(true, null));
    }

    private boolean canDecide() {
        List<String> voters = world.settings().voters();
        long able = voters.stream().map(world::machine).filter(Machine::isUp).count();
        return world.log.available() && 2 * able > voters.size();
    }

    private boolean leadOnlyToTheirNodes(Machine machine) {
        return world.settings().fencing().levelsOf(machine.name).stream()
                .allMatch(level -> world.rack.leadsTo(level, machine));
    }

    private boolean isQuiet() {
        return world.committed().nodes().values().stream().allMatch(node -> FencingEnds.underWay(node) == null);
    }

    private boolean allAreLive() {
        ClusterState state = world.committed();
        return world.settings().nodes().stream()
                .allMatch(node -> state.node(node).isLive());
    }

    private void await(BooleanSupplier reached) {
        long deadline = world.now() + LONGEST;
        boolean goesOn = true;
        while (goesOn && !reached.getAsBoolean() && world.now() < deadline) {
            goesOn = runUntil.test(world.now() + LOOK);
        }
    }
}
