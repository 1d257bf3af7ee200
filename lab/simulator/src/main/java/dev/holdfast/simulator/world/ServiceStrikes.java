package dev.holdfast.simulator.world;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Faults that decide whether the guests of a silent node still serve (rules V7 and V8). */
@NullMarked
record ServiceStrikes(World world, Chance chance, BooleanSupplier calm) {

    /** Longer than any run. */
    private static final long FOR_GOOD = 86_400 * Chance.SECOND;

    /** By then the faults of the run are over, and the witnesses have probed the guests. */
    private static final long SECOND_FAULT_AFTER = 25 * Chance.SECOND;

    /** @param span the time after which a silent node is fenced */
    void strike(Fault fault, Machine machine, long span) {
        if (!machine.powered) {
            return;
        }
        world.struck(fault);
        long lasts = GuardStrikes.length(chance, span);
        switch (fault) {
            case PATH_CUT -> machine.ports.cutPath(chance.below(GuardPorts.PATHS), lasts);
            case MAIN_CABLE -> pullMainCable(machine, lasts);
            case GUEST_NETWORK -> machine.clients.loseCarrier(lasts);
            case GUEST_HANGS -> someGuest(machine).ifPresent(machine.clients::hang);
            case CRASH_LOOP -> crashAgainAndAgain(machine, 4 + chance.below(4));
            case SERVICES_HANG -> machine.starts.hangNext();
            case HOST_PAUSE -> pause(machine, lasts);
            default -> throw new IllegalArgumentException(fault.id() + " is not about serving");
        }
    }

    private void pullMainCable(Machine machine, long lasts) {
        machine.ports.cutPath(0, lasts);
        machine.clients.loseCarrier(lasts);
        machine.link.cutFromLog(true, true);
        List<Machine> others =
                world.machines.stream().filter(other -> other != machine).toList();
        machine.cutPeers.addAll(others);
        others.forEach(other -> other.cutPeers.add(machine));
        world.in(lasts, () -> {
            machine.link.heal();
            machine.cutPeers.clear();
            others.forEach(other -> other.cutPeers.remove(machine));
        });
    }

    private Optional<String> someGuest(Machine machine) {
        List<String> names =
                machine.guard == null ? List.of() : machine.guard.guests().names();
        return names.isEmpty() ? Optional.empty() : Optional.of(chance.of(names));
    }

    private void crashAgainAndAgain(Machine machine, int times) {
        if (times > 0 && !calm.getAsBoolean()) {
            machine.crashServices();
            world.in(chance.millis(8_000, 12_000), () -> crashAgainAndAgain(machine, times - 1));
        }
    }

    /** A pause beyond the lease is safe only if no fence can follow, or a device ends it. */
    private void pause(Machine machine, long lasts) {
        boolean isPaused = machine.suspendedUntil > world.now();
        if (isPaused
                || machine.life == null
                || machine.guard == null
                || !machine.guard.state().isGuarding()) {
            return;
        }
        NodeState known = world.committed().node(machine.name);
        boolean isDisarmed = known.isDisarmed()
                && Disarming.isEndless(
                        machine.guard.state().guarded().announcedLease().length());
        long untilDeadline = machine.guard.runsUntil() - world.now();
        if (machine.hasDevice && lasts >= untilDeadline) {
            machine.suspend(lasts);
            world.in(untilDeadline, () -> {
                machine.losePower(null);
                machine.powerOn();
            });
        } else {
            if (isDisarmed && lasts >= untilDeadline) {
                // Rule R5: the deadline of a disarmed guard is near, so it ends its guests when it goes on.
                world.invariants.guard(new GuardStep.GivenUp(
                        machine.name, machine.guard.state().guarded().incarnation()));
            }
            machine.suspend(
                    Math.max(1, isDisarmed ? lasts : Math.min(lasts, machine.life.coveredUntil() - world.now())));
        }
    }

    /** Perhaps a machine that is not repaired keeps its power and its guard. Only rule V7 or a person frees its guests then. */
    boolean leavesOnPromises(Machine machine) {
        switch (chance.below(8)) {
            case 0, 1 -> {
                world.note(() -> machine + ": its services stay away for good");
                machine.keepServicesAway(FOR_GOOD);
            }
            case 2, 3 -> {
                world.note(() -> machine + ": is cut off from the log for good");
                machine.link.cutFromLogForGood();
            }
            case 4 -> {
                world.note(() -> machine + ": loses its main cable for good");
                machine.link.cutFromLogForGood();
                pullMainCable(machine, FOR_GOOD);
            }
            default -> {
                return false;
            }
        }
        world.in(SECOND_FAULT_AFTER + chance.millis(0, 40_000), () -> secondFault(machine));
        world.in(chance.oneIn(2) ? chance.millis(5_000, 60_000) : Simulation.PERSON_COMES, () -> endPromises(machine));
        return true;
    }

    private void secondFault(Machine machine) {
        switch (chance.below(4)) {
            case 0 -> someGuest(machine).ifPresent(machine.guard == null ? _ -> {} : machine.guard.guests()::crash);
            case 1 -> someGuest(machine).ifPresent(machine.clients::hang);
            case 2 -> machine.clients.loseCarrier(chance.oneIn(2) ? FOR_GOOD : chance.millis(500, 8_000));
            default -> {}
        }
    }

    /** A person gives the node up, and repeats that until it is accepted. */
    private void endPromises(Machine machine) {
        NodeState known = world.committed().node(machine.name);
        if (known.liveness() == Liveness.SUSPECT && world.hasNewestRules && !known.endedByHand()) {
            new Requests(world, List.of(), "end-promises-" + machine + "-" + world.now() + "-")
                    .ask(new OperatorCommand.EndPromises(machine.name, true));
        }
        if (known.liveness() != Liveness.FENCED && machine.guard != null && machine.guard.runsUntil() > 0) {
            world.in(5 * Chance.SECOND, () -> endPromises(machine));
        }
    }
}
