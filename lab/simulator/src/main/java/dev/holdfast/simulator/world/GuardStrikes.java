package dev.holdfast.simulator.world;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.fault.Planned;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What leaves a node's guests to the promises of other guards, or takes those away. */
record GuardStrikes(World world, Chance chance) {
    /** Longer than a node that has lost the log is waited for. */
    private static final long OVER_THE_LIMIT = PromiseRules.WITHOUT_HEARTBEATS.toNanos() + 5 * Chance.SECOND;

    private static final int MOST_PLANNED = 8;

    /** Adds such faults to a plan. Half of them come close on the heels of another one. */
    List<Planned> addTo(List<Planned> plan, List<Fault> faults) {
        List<Fault> kinds = faults.stream().filter(Fault::needsPromises).toList();
        List<Planned> all = new ArrayList<>(plan);
        for (int left = kinds.isEmpty() ? 0 : 1 + chance.below(MOST_PLANNED); left > 0; left--) {
            long at = chance.between(3 * Chance.SECOND, world.chaosEnds());
            int target = chance.below(world.machines.size());
            if (!all.isEmpty() && chance.oneIn(2)) {
                Planned other = chance.of(all);
                at = Math.clamp(other.atNanos() + chance.millis(-12_000, 6_000), Chance.SECOND, world.chaosEnds() - 1);
                target = chance.oneIn(3) ? target : other.target();
            }
            all.add(new Planned(all.size(), chance.of(kinds), at, target, chance.seed()));
        }
        all.sort(Comparator.comparingLong(Planned::atNanos));
        return all;
    }

    void strike(Fault fault, Machine machine, long span) {
        if (!machine.powered) {
            return;
        }
        world.struck(fault);
        long lasts = length(chance, span);
        switch (fault) {
            case KAFKA_CUT -> {
                int way = chance.below(4);
                machine.link.cutFromLog(way != 0, way != 1);
                world.in(lasts, machine.link::heal);
            }
            case GUARDS_CUT -> cutGuards(machine, lasts);
            case GUARDS_LOSSY -> machine.ports.disturb(lasts, chance.oneIn(2) ? Chance.SECOND / 2 : span);
            case LONG_STALL -> world.log.stall(span + lasts / 2);
            case SERVICES_AWAY -> machine.keepServicesAway(lasts);
            case SERVICES_FROZEN -> {
                machine.freezeServices();
                world.in(lasts, machine::thawServices);
            }
            default -> throw new IllegalArgumentException(fault.id() + " needs no promises");
        }
    }

    /** How long a fault lasts. One in three may outlast the time after which a node is overdue. */
    static long length(Chance chance, long span) {
        return chance.between(Chance.SECOND, chance.oneIn(3) ? OVER_THE_LIMIT + 2 * span : 2 * span);
    }

    private void cutGuards(Machine machine, long lasts) {
        int way = chance.below(4);
        for (Machine other : chance.oneIn(2) ? world.machines : List.of(chance.of(world.machines))) {
            machine.ports.cutTo(other, way != 0 ? lasts : 0);
            other.ports.cutTo(machine, way != 1 ? lasts : 0);
        }
    }
}
