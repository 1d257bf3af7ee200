package dev.holdfast.core.model.outlet;

import dev.holdfast.core.model.Model;
import dev.holdfast.core.model.outlet.Log.Standing;
import java.util.Collection;
import java.util.List;

/**
 * Power fencing without a clock: a victim with two power supplies, their outlets, the orders under way, and the log. The victim may be
 * suspected at any time and may never be heard again, so being cut off from the log needs no step of its own.
 */
final class OutletModel implements Model<World> {

    private static final int MOST_INCARNATIONS = 3;
    private static final int MOST_ORDERS = 2;

    private final Mistake mistake;
    private final boolean cablesMoveUnannounced;
    private final List<Act> acts;

    OutletModel(Mistake mistake, boolean cablesMoveUnannounced) {
        this.mistake = mistake;
        this.cablesMoveUnannounced = cablesMoveUnannounced;
        this.acts = Act.ofCut(mistake);
    }

    /** The level was never tested, and its outlets are the victim's or not. */
    @Override
    public Collection<World> beginnings() {
        return List.of(beginning(true), beginning(false));
    }

    private static World beginning(boolean feedsVictim) {
        Device device = new Device(Device.BOTH, feedsVictim, false, false);
        return new World(new Victim(1, true, true), device, new Log(1, Standing.LIVE, 0, false), List.of());
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        victim(world, steps);
        people(world, steps);
        mishaps(world, steps);
        decisionMaker(world, steps);
        for (int order = 1; order <= world.cuts().size(); order++) {
            carryOut(world, order, steps);
        }
    }

    private void victim(World world, Steps<World> steps) {
        Victim victim = world.victim();
        Log log = world.log();
        if (victim.alive()) {
            steps.to("the victim loses power", world.with(victim.withoutPower()));
        } else if (world.device().victimHasPower() && victim.incarnation() < MOST_INCARNATIONS) {
            steps.to("the victim boots", world.with(victim.booted()));
        }
        if (victim.is(log.incarnation()) && !victim.runs()) {
            steps.to("the victim starts the guest", world.with(victim.running()));
        }
        // What it has sent may be read long after its end.
        int kept = mistake == Mistake.BEAT_LEAVES_ORDER_OPEN ? log.order() : 0;
        if (log.standing() == Standing.SUSPECT) {
            steps.to("a heartbeat is read", world.with(log.with(Standing.LIVE, kept)));
        }
        if (victim.incarnation() > log.incarnation() && log.standing() != Standing.GUEST_RUNS_ELSEWHERE) {
            steps.to("the victim joins", world.with(new Log(victim.incarnation(), Standing.LIVE, kept, log.tested())));
        }
    }

    private void people(World world, Steps<World> steps) {
        Device device = world.device();
        Log log = world.log();
        if (device.feedsVictim() && !log.tested() && !device.confused() && log.standing() == Standing.LIVE) {
            steps.to("the level passes its test", world.with(log.judged(true, log.order())));
        }
        if (device.feedsVictim() && log.tested()) {
            Log told = mistake == Mistake.TRUST_KEPT ? log : log.judged(false, 0);
            steps.to("other cables are announced", world.with(device.recabled()).with(told));
            if (cablesMoveUnannounced) {
                steps.to("cables are moved in secret", world.with(device.recabled()));
            }
        }
    }

    private void mishaps(World world, Steps<World> steps) {
        Device device = world.device();
        Log log = world.log();
        for (int outlet = 1; outlet <= 2 && !device.touched(); outlet++) {
            if ((device.on() & outlet) == 0) {
                steps.to("an outlet is switched on by hand", world.with(device.touched(outlet)));
            }
        }
        // Assumed: a device that told the truth a moment ago tells it now.
        if (!device.confused() && world.cuts().stream().allMatch(cut -> cut.isOver() || cut.next() == 0)) {
            steps.to("the PDU gets confused", world.with(device.becomesConfused()));
        }
        boolean believed =
                mistake == Mistake.REPORT_UNASKED || mistake == Mistake.ORDER_NOT_COMPARED && log.order() != 0;
        if (believed && !log.isFenced()) {
            steps.to("somebody reports unasked", world.with(log.with(Standing.FENCED, 0)));
        }
    }

    private void decisionMaker(World world, Steps<World> steps) {
        Log log = world.log();
        if (log.standing() == Standing.LIVE) {
            steps.to("the victim is suspected", world.with(log.with(Standing.SUSPECT, log.order())));
        }
        boolean usable = log.tested() || mistake == Mistake.UNTESTED_LEVEL;
        int number = world.cuts().size() + 1;
        if (log.standing() == Standing.SUSPECT && log.order() == 0 && usable && number <= MOST_ORDERS) {
            steps.to(
                    "a cut is ordered",
                    world.with(number, new Cut(log.incarnation(), 0, false)).with(log.with(Standing.SUSPECT, number)));
        }
        if (log.order() != 0) {
            steps.to("the order is withdrawn", world.with(log.with(log.standing(), 0)));
        }
        if (!log.isFenced() && hasProof(world)) {
            steps.to("a report fences the victim", world.with(log.with(Standing.FENCED, 0)));
        }
        if (log.standing() == Standing.FENCED) {
            steps.to("the guest starts elsewhere", world.with(log.with(Standing.GUEST_RUNS_ELSEWHERE, 0)));
        }
        if (world.nobodyCuts() && world.device().on() != Device.BOTH) {
            steps.to("the power is restored", world.with(world.device().switchedOn()));
        }
    }

    /** F4. */
    private static boolean hasProof(World world) {
        Log log = world.log();
        Cut asked = log.order() == 0 ? null : world.cuts().get(log.order() - 1);
        return asked != null && asked.reported() && asked.incarnation() == log.incarnation();
    }

    private void carryOut(World world, int order, Steps<World> steps) {
        Cut cut = world.cuts().get(order - 1);
        if (cut.isOver()) {
            return;
        }
        if (mistake == Mistake.CACHED_STATUS && world.cuts().stream().anyMatch(Cut::reported)) {
            steps.to("an earlier \"off\" is reported", world.with(order, new Cut(cut.incarnation(), Cut.OVER, true)));
        }
        Act act = acts.get(cut.next());
        int next = cut.next() + 1 < acts.size() ? cut.next() + 1 : Cut.OVER;
        World goesOn =
                world.with(order, new Cut(cut.incarnation(), next, cut.reported() || act.kind() == Act.Kind.REPORT));
        World fails = world.with(order, new Cut(cut.incarnation(), Cut.OVER, cut.reported()));
        boolean on = world.device().saysOn(act.outlet());
        switch (act.kind()) {
            case READ_ON -> steps.to("an outlet is read before the cut", on ? goesOn : fails);
            case SWITCH_OFF ->
                steps.to("an outlet is switched off", goesOn.with(world.device().switchedOff(act.outlet())));
            case READ_OFF -> steps.to("an outlet is read after the cut", on ? fails : goesOn);
            case REPORT -> steps.to("\"off\" is reported", goesOn);
        }
    }

    @Override
    public String violation(World world) {
        return world.victim().runs() && world.log().standing() == Standing.GUEST_RUNS_ELSEWHERE
                ? "the guest runs twice"
                : null;
    }

    @Override
    public String describe(World world) {
        return world.victim() + " " + world.device() + " " + world.log() + " " + world.cuts();
    }
}
