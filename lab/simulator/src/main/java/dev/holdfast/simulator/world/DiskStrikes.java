package dev.holdfast.simulator.world;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.storage.Disk;
import dev.holdfast.simulator.world.storage.Pools;
import dev.holdfast.simulator.world.storage.Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Servers that die slowly: a disk fails, a machine crashes, the node goes. Only rules 4 bear these. */
record DiskStrikes(World world, Requests requests, Chance chance, BooleanSupplier isCalm) {

    void strike(Fault fault, Machine machine, long span) {
        if (!world.hasNewestRules) {
            return;
        }
        world.struck(fault);
        String guest = requests.someGuest(chance);
        long lasts = chance.between(Chance.SECOND, 3 * span);
        switch (fault) {
            case DISK_FAILS -> fail(machine, Disk.UNREADABLE, lasts);
            case DISK_FILLS -> fail(machine, Disk.FULL, lasts);
            case VOLUME_VANISHES -> vanish(guest, lasts);
            case COPY_ROTS -> rot(machine.disk.volume(guest), lasts);
            case SLOW_DEATH -> dieSlowly(guest, lasts, span);
            case ROLLBACK -> rollBack(guest, span);
            default -> throw new IllegalArgumentException(fault + " is no fault of a disk");
        }
    }

    private void fail(Machine machine, String how, long lasts) {
        Disk disk = machine.disk;
        world.note(() -> machine + ": its disk is " + how);
        disk.fail(how);
        if (chance.oneIn(2)) {
            Pools.notice(machine, how);
        }
        if (machine.guard != null && chance.oneIn(3)) {
            List.copyOf(machine.guard.guests().names()).forEach(machine.guard.guests()::crash);
        }
        world.in(lasts, () -> {
            disk.fail(null);
            Pools.repair(machine);
        });
    }

    /** The newest volume is moved away for a while, or deleted. */
    private void vanish(String guest, long lasts) {
        writerOf(guest).ifPresent(machine -> {
            Volume volume = machine.disk.volume(guest);
            boolean isDeleted = chance.oneIn(2);
            if (volume.vanish(isDeleted)) {
                world.note(() -> machine + ": the volume of " + guest + (isDeleted ? " is deleted" : " is away"));
                if (isDeleted || chance.oneIn(2)) {
                    crash(machine, guest);
                }
                world.in(lasts, volume::reappear);
            }
        });
    }

    /** A write log stays rotten. A snapshot is healed after a while. */
    private void rot(Volume volume, long lasts) {
        volume.rot(chance.oneIn(2));
        world.in(lasts, volume::heal);
    }

    private void dieSlowly(String guest, long lasts, long span) {
        writerOf(guest).ifPresent(machine -> crash(machine, guest));
        later(chance.millis(0, 5_000), () -> {
            if (chance.oneIn(3)) {
                vanish(guest, lasts);
            } else {
                writerOf(guest).ifPresent(machine -> switchOff(machine, 2 * span + lasts));
            }
            later(span + chance.between(0, span), () -> requests.ask(new OperatorCommand.AcceptLoss(guest)));
        });
    }

    /** A snapshot, perhaps the loss of the node, the rollback, and then old orders that meet the stopped guest. */
    private void rollBack(String guest, long span) {
        String name = "s" + chance.below(1_000_000);
        boolean losesNode = chance.oneIn(2);
        requests.ask(new OperatorCommand.TakeSnapshot(guest, name, false));
        if (losesNode) {
            later(700 * Chance.MILLI, () -> requests.ask(new OperatorCommand.RequestStop(guest)));
            later(2 * Chance.SECOND, () -> writerOf(guest).ifPresent(machine -> switchOff(machine, 4 * span)));
        }
        long at = 3 * Chance.SECOND + (losesNode ? 3 * span / 2 : 0);
        later(at, () -> {
            requests.ask(new OperatorCommand.RollBack(guest, name));
            requests.ask(new OperatorCommand.RequestStart(guest));
        });
        later(at + 3 * Chance.SECOND, () -> requests.ask(new OperatorCommand.RequestStop(guest)));
        later(
                at + 4 * Chance.SECOND,
                () -> writerOf(guest)
                        .filter(machine -> machine.life != null && machine.life.isAtWork())
                        .ifPresent(machine -> machine.life.readAgain(1 + chance.below(30))));
        later(at + 5 * Chance.SECOND, () -> requests.ask(new OperatorCommand.RequestStart(guest)));
    }

    private void switchOff(Machine machine, long lasts) {
        machine.powerOff();
        later(lasts, machine::powerOn);
    }

    private static void crash(Machine machine, String guest) {
        if (machine.guard != null) {
            machine.guard.guests().crash(guest);
        }
    }

    private Optional<Machine> writerOf(String guest) {
        return Optional.ofNullable(world.committed().guests().get(guest))
                .map(GuestState::lastWriter)
                .map(writer -> world.machine(writer.node()));
    }

    private void later(long nanos, Runnable step) {
        world.in(nanos, () -> {
            if (!isCalm.getAsBoolean()) {
                step.run();
            }
        });
    }
}
