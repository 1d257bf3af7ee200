package dev.holdfast.simulator.world;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.List;
import java.util.Optional;

/** Has a machine migrate live, and disturbs that at one of its steps. */
record MigrationStrike(World world, Requests requests, Chance chance, String guest) {
    void begin() {
        if (world.hasMachines) {
            world.struck(Fault.MIGRATION);
            requests.ask(new OperatorCommand.Switchover(guest, null));
            await(chance.of(List.of(Migration.Stage.values())), world.now() + 8 * Chance.SECOND);
        }
    }

    private void await(Migration.Stage stage, long until) {
        GuestState known = world.committed().guests().get(guest);
        if (known != null && known.migration() != null && known.migration().stage() == stage) {
            if (stage == Migration.Stage.COPYING && chance.oneIn(2)) {
                crashAtHandover(known.migration(), until);
            } else {
                world.in(chance.millis(0, 1_200), () -> disturb(known.migration()));
            }
        } else if (world.now() < until) {
            world.in(100 * Chance.MILLI, () -> await(stage, until));
        }
    }

    /** The last steps take milliseconds, which chance would hardly meet. */
    private void crashAtHandover(Migration migration, long until) {
        Machine source = world.machine(migration.source().node());
        if (source.disk.volume(guest).handedOverUnder == migration.source().epoch()) {
            (chance.oneIn(2) ? source : world.machine(migration.target().node())).crashServices();
        } else if (world.now() < Math.min(until, world.chaosEnds())) {
            world.in(3 * Chance.MILLI, () -> crashAtHandover(migration, until));
        }
    }

    private void disturb(Migration migration) {
        if (world.now() >= world.chaosEnds()) {
            return;
        }
        Machine machine = world.machine((chance.oneIn(2) ? migration.source() : migration.target()).node());
        // Only a cancel that meets the handover is hard to get right.
        switch (migration.stage() == Migration.Stage.COPYING && chance.oneIn(2) ? 0 : chance.below(6)) {
            case 0 -> requests.ask(new OperatorCommand.CancelMove(guest));
            case 1 ->
                Optional.ofNullable(machine.guard)
                        .ifPresent(guard -> guard.guests().crash(guest));
            case 2 -> machine.crashServices();
            case 3, 4 -> {
                machine.powerOff();
                world.in(Math.min(chance.millis(2_000, 40_000), world.chaosEnds() - world.now()), machine::powerOn);
            }
            default -> world.note(() -> guest + " migrates undisturbed");
        }
    }
}
