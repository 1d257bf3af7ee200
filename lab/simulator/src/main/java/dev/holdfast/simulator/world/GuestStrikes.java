package dev.holdfast.simulator.world;

import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.List;

/** What guests do on an ordinary day, and nodes that cannot start them. */
final class GuestStrikes {

    private final World world;
    private final List<String> guests;

    GuestStrikes(World world, List<String> guests) {
        this.world = world;
        this.guests = guests;
    }

    void strike(Fault fault, Chance chance, Machine machine, long span) {
        long lasts = chance.between(Chance.SECOND, 3 * span);
        if (fault == Fault.NODE_REFUSES) {
            refuse(machine, chance, lasts);
            return;
        }
        List<String> there = machine.guard == null || machine.life == null || machine.life.incarnation() == null
                ? List.of()
                : machine.guard.guests().names();
        if (there.isEmpty()) {
            return;
        }
        String guest = chance.of(there);
        world.struck(fault);
        if (fault == Fault.GUEST_REBOOTS) {
            machine.life.orders.work(guest).reboots(chance.oneIn(2) ? LifeSign.REBOOTS : LifeSign.WORKS, lasts);
        } else if (fault == Fault.GUEST_SHUTS_DOWN) {
            machine.life.orders.work(guest).shutsDown();
            machine.guard.guests().crash(guest);
        } else {
            world.brokenUntil.put(guest, world.now() + lasts);
            machine.guard.guests().crash(guest);
        }
    }

    /** A guest that runs there crashes, so that a start is due. */
    private void refuse(Machine machine, Chance chance, long lasts) {
        machine.refusesStarts = true;
        machine.lacks = chance.oneIn(2) ? List.copyOf(guests) : List.of();
        machine.reportReadiness();
        if (machine.guard != null && chance.oneIn(2)) {
            machine.guard.guests().crash(chance.of(guests));
        }
        world.in(lasts, machine::getsWhatItLacks);
    }
}
