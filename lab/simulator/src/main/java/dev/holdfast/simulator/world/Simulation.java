package dev.holdfast.simulator.world;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.fault.Planned;
import dev.holdfast.simulator.invariant.AnswersInTime;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.NothingFails;
import dev.holdfast.simulator.invariant.Violation;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.engine.Coverage;
import dev.holdfast.simulator.world.engine.Story;
import dev.holdfast.simulator.world.power.PowerSetup;
import dev.holdfast.simulator.world.storage.Pools;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** One run: a cluster of which only the seed knows what will happen to it. */
public final class Simulation {

    /** Long enough for every back-off there is, besides what the timing itself asks for. */
    private static final long BACK_OFFS = 150 * Chance.SECOND;
    /** At the latest by then, a person gives up a node that still runs on promises. */
    static final long PERSON_COMES = 150 * Chance.SECOND;

    private static final long FOR_GOOD = 86_400 * Chance.SECOND;

    /** How the nodes of a run are fenced. */
    public enum Fencing {
        /** Faults that need power fencing are left out. */
        SILENCE,
        POWER,
        /** As POWER, but judged only by what must hold even if a level lies. */
        POWER_THAT_MAY_LIE;

        /** Power fencing if one of the faults needs it. */
        public static Fencing neededBy(List<Fault> faults) {
            return faults.stream().anyMatch(Fault::needsPowerFencing) ? POWER : SILENCE;
        }
    }

    /**
     * What is to be run.
     *
     * @param leftOut indices of planned faults that are not to happen
     */
    public record Order(
            long seed, int nodes, List<Fault> faults, Parts parts, Set<Integer> leftOut, Fencing fencing) {

        public Order {
            faults = List.copyOf(faults);
            leftOut = Set.copyOf(leftOut);
        }

        /** The same without power fencing. */
        public Order(long seed, int nodes, List<Fault> faults, Parts parts, Set<Integer> leftOut) {
            this(seed, nodes, faults, parts, leftOut, Fencing.SILENCE);
        }

        public Order without(Set<Integer> indices) {
            return new Order(seed, nodes, faults, parts, indices, fencing);
        }
    }

    /**
     * What came of it.
     *
     * @param violation null if every invariant held
     * @param plan the faults that were planned, also those left out
     * @param trace a hash of all that happened: equal for equal runs
     */
    public record Result(
            long seed, long events, Violation violation, List<Planned> plan, long trace, Coverage coverage) {}

    private final Order order;
    private final Coverage coverage = new Coverage();
    private final World world;
    private final List<String> guests = new ArrayList<>();
    private final ColdStarts coldStarts;
    private final Strikes strikes;
    private final List<Planned> plan;
    private final Chance setting;
    private final PowerSetup power;
    /** Apart from the rest, so that a seed has its other faults with and without those of the guards. */
    private final Chance ofGuards;

    private Simulation(Order order, Story story) {
        this.order = order;
        Chance chance = new Chance(order.seed());
        this.setting = new Chance(chance.seed());
        this.world = new World(
                new Chance(chance.seed()), order.parts(), judges(), coverage, story);
        int count = setting.oneIn(2) ? 1 : 2 + setting.below(3);
        for (int i = 0; i < count; i++) {
            guests.add("guest-" + (i + 1));
        }
        this.ofGuards = new Chance(~order.seed());
        world.hasNewestRules = order.seed() % 8 >= 2;
        Timing usual = order.fencing() != Fencing.SILENCE && setting.oneIn(4) ? Timing.QUICK : Setup.timing(setting);
        Timing timing = world.hasNewestRules && ofGuards.oneIn(6) ? Setup.with(Timing.RAPID, usual.rho()) : usual;
        world.settingsAre(timing);
        // Voters are an odd number: a fourth node is no voter, or one that nobody configured, whose beats count for nothing.
        int voting = order.nodes() - (order.nodes() + 1) % 2;
        List<String> voters = new ArrayList<>();
        List<NonVoter> others = new ArrayList<>();
        for (int i = 0; i < order.nodes(); i++) {
            boolean hasDevice = order.parts().hasDeviceEverywhere() || setting.oneIn(3);
            String name = "n" + (i + 1);
            if (i < voting) {
                voters.add(name);
            } else if (setting.oneIn(2)) {
                others.add(new NonVoter(name, i + 1, null));
            }
            world.machines.add(new Machine(world, name, hasDevice));
        }
        world.reportsReadiness = order.seed() % 8 != 0;
        world.hasMachines = order.faults().contains(Fault.MIGRATION) && order.seed() % 2 == 1;
        world.hasLargeDisks = world.hasNewestRules && order.seed() % 3 == 0;
        world.hasPlans = (order.faults().contains(Fault.PLANNED_WORK) || order.faults().contains(Fault.DISARM)) && order.seed() % 4 >= 2;
        world.machines.forEach(machine -> machine.host.capacity = world.hasPlans ? new Usage(8000, 64L << 30) : null);
        this.coldStarts = new ColdStarts(world);
        this.strikes = new Strikes(world, guests, coldStarts);
        this.plan = List.copyOf(plan(new Chance(chance.seed()), timing));
        this.power = new PowerSetup(world, strikes.requests, this::runUntil);
        ClusterSettings settings = Setup.settings(1, voters, others, timing);
        if (order.fencing() != Fencing.SILENCE) {
            world.namesRoles = setting.oneIn(2);
            settings = Setup.with(settings, PowerSetup.install(world, settings.nodes(), new Chance(chance.seed())));
        }
        // For the rules, which Decider reads there.
        world.log.settings.skip();
        world.log.write(world.log.settings, "cluster", settings);
        for (Machine machine : world.machines) {
            world.in(world.chance.millis(0, 500), machine::powerOn);
        }
    }

    private Judges judges() {
        return switch (order.fencing()) {
            case SILENCE -> Judges.everything(order.parts(), this::rho);
            case POWER -> Judges.everything(order.parts(), this::rho).withPowerFencing();
            case POWER_THAT_MAY_LIE -> Judges.ofDamage();
        };
    }

    private double rho() {
        return world.rho();
    }

    /** Runs it. */
    public static Result run(Order order, Story story) {
        return run(order, story, Onlooker.NOBODY);
    }

    /** Runs it before somebody's eyes. */
    public static Result run(Order order, Story story, Onlooker onlooker) {
        Simulation simulation = new Simulation(order, story);
        simulation.world.watchedBy(onlooker);
        return simulation.run();
    }

    /** Some kinds of faults only, so that runs differ in kind; each several times. */
    private List<Planned> plan(Chance chance, Timing timing) {
        List<Fault> kinds = new ArrayList<>(order.faults());
        kinds.removeIf(fault -> fault.needsPromises() || fault.needsPowerFencing() && order.fencing() == Fencing.SILENCE);
        int keep = kinds.size() <= 4 ? kinds.size() : 3 + chance.below(kinds.size() - 3);
        while (kinds.size() > keep) {
            kinds.remove(chance.below(kinds.size()));
        }
        long end = 6 * timing.silenceUntilFenced().toNanos() + chance.millis(10_000, 60_000);
        world.chaosEndsAt(end);
        int count = 4 + chance.below(28);
        List<Fault> ofPower = kinds.stream().filter(Fault::needsPowerFencing).toList();
        List<Planned> all = new ArrayList<>();
        long at = 0;
        int target = 0;
        for (int i = 0; i < count && !kinds.isEmpty(); i++) {
            // Many come close on the heels of another one, and on the same machine: it is coincidences that hurt.
            boolean another = at > 0 && chance.oneIn(2);
            at = another ? Math.min(end - 1, at + chance.millis(0, 3_000)) : chance.between(3 * Chance.SECOND, end);
            target = another && !chance.oneIn(3) ? target : chance.below(order.nodes());
            all.add(new Planned(i, chance.of(!ofPower.isEmpty() && chance.oneIn(4) ? ofPower : kinds), at, target, chance.seed()));
        }
        all.sort(Comparator.comparingLong(Planned::atNanos));
        return new GuardStrikes(world, ofGuards).addTo(all, order.faults());
    }

    /** With power fencing the levels are tested first, and all planned times count from the end of that. */
    private void begin() {
        if (world.rack != null) {
            world.decider.begin();
            power.testLevels();
            world.chaosEndsAt(world.now() + world.chaosEnds());
        }
        for (String guest : guests) {
            world.in(setting.millis(500, 6_000), () -> Setup.declare(world, guest, setting));
        }
        world.decider.begin();
        lookAtVolumes();
        for (Planned planned : plan) {
            if (!order.leftOut().contains(planned.index())) {
                world.in(planned.atNanos(), () -> strikes.strike(planned));
            }
        }
    }

    /** Each node probes its guests. Each that reads the log checks its live volumes, and deletes old write logs. */
    private void lookAtVolumes() {
        for (Machine machine : world.machines) {
            Life life = machine.life;
            machine.clients.check();
            if (life != null && life.isAtWork() && machine.hearsLog()) {
                life.run(() -> world.committed().guests().values().forEach(life.orders::lookAtVolume));
            }
        }
        if (world.machines.stream().anyMatch(machine -> !machine.refused)) {
            world.in(Chance.SECOND, this::lookAtVolumes);
        }
    }

    private Result run() {
        Violation violation = null;
        try {
            begin();
            runUntil(world.chaosEnds());
            settle();
            if (coldStarts.hasStruck()) {
                coldStarts.repeatTimed(this::runUntil);
            }
            world.invariants.over(world.committed());
        } catch (Violation found) {
            violation = found;
            Violation what = found;
            world.note(() -> "VIOLATION " + what.invariant() + ": " + what.getMessage());
        } catch (RuntimeException failed) {
            violation = NothingFails.violatedBy(failed);
        }
        return new Result(
                order.seed(), world.scheduler.happened(), violation, plan, world.scheduler.trace(), coverage);
    }

    /** @return whether that time came, and not an end to all that can happen before it */
    private boolean runUntil(long time) {
        while (world.now() < time && world.scheduler.next()) {
            // Everything is in what happens next.
        }
        return world.now() >= time;
    }

    /** Everything is repaired, but for a minority at the most; then every guest has as long as any recovery may take. */
    private void settle() {
        strikes.calm();
        world.note(() -> "everything is repaired");
        world.invariants.guard(new GuardStep.Repaired(world.now()));
        world.brokenUntil.clear();
        int mayStayDead = coldStarts.hasStruck() ? 0 : (world.machines.size() - 1) / 2;
        for (Machine machine : world.machines) {
            boolean gone = machine.refused || mayStayDead > 0 && world.chance.oneIn(4);
            if (gone) {
                mayStayDead--;
            }
            boolean hangs = gone && machine.life != null && machine.diskHangs() > 0;
            boolean mayAsk = gone && !hangs && mayStayDead >= 0 && machine.guard != null && machine.guard.runsUntil() > 0;
            if (gone && !machine.refused && !hangs && !mayAsk) {
                machine.powerOff();
            }
            repair(machine, !gone);
            if (mayAsk && !new ServiceStrikes(world, ofGuards, () -> true).leavesOnPromises(machine)) {
                machine.powerOff();
            }
            if (hangs) {
                machine.hangDisk(FOR_GOOD);
            }
        }
        world.decider.lag(0, false);
        if (world.rack != null) {
            world.rack.repair();
            power.finish();
        }
        Timing longest = Timing.DEFAULT;
        long bound = (long) (4 * longest.silenceUntilFenced().toNanos() * (1 + 4 * world.rho())) + BACK_OFFS;
        long deadline = world.now() + bound + PERSON_COMES;
        boolean goesOn = true;
        while (goesOn && world.now() < deadline) {
            // Where every machine has refused to come back nothing happens any more.
            goesOn = runUntil(Math.min(deadline, world.now() + 5 * Chance.SECOND));
            // Whoever was being stopped meanwhile is started again.
            world.machines.stream().filter(machine -> machine.stopped).forEach(Machine::start);
            if (!new PlanStrikes(world, strikes.requests, setting).finish() && allWell()) {
                break;
            }
        }
        long atWork = world.machines.stream()
                .filter(machine -> machine.life != null && machine.life.isAtWork() && !machine.link.isCutForGood())
                .filter(machine -> !reusesBootCounter(machine)).count();
        if (2 * atWork > world.machines.size()) {
            world.invariants.settled(world.committed(), world.running());
        }
    }

    /** Both its disk and the heartbeat log have forgotten a boot. Its heartbeats are rightly refused until it boots again. */
    private boolean reusesBootCounter(Machine machine) {
        NodeState known = world.committed().node(machine.name);
        return known.incarnation() != null && known.incarnation().boot() == machine.life.incarnation().boot()
                && !machine.bootId.equals(known.bootId());
    }

    private boolean allWell() {
        ClusterState state = world.committed();
        return state.guests().values().stream().allMatch(guest -> AnswersInTime.isWell(state, guest))
                && world.machines.stream().allMatch(machine -> isKnown(state, machine)) && !world.invariants.hasPending(state);
    }

    /** Whether the log knows that it is back, or gone. Until then a guest may wait for a reason that does not last. */
    private static boolean isKnown(ClusterState state, Machine machine) {
        return !state.isNode(machine.name) || state.node(machine.name).isLive() == machine.isUp();
    }

    private void repair(Machine machine, boolean on) {
        machine.slowLogUntil = 0;
        machine.lostAppendsUntil = 0;
        machine.slowAcksUntil = 0;
        machine.lostAcksUntil = 0;
        machine.failingReceivesUntil = 0;
        machine.slowReceivesUntil = 0;
        machine.silentGuestsUntil = 0;
        machine.getsWhatItLacks();
        machine.failingStarts = 0;
        machine.hangingStart = 0;
        machine.hangingStop = 0;
        machine.promotionCut = false;
        machine.repairDisk();
        machine.disk.repair();
        Pools.repair(machine);
        machine.trap = null;
        machine.host.ups = UpsStatus.NONE;
        machine.lateKill = 0;
        machine.agentsHangUntil = 0;
        machine.cutPeers.clear();
        machine.ports.repair();
        machine.clients.repair();
        machine.starts.repair();
        machine.servicesAwayUntil = 0;
        machine.thawServices();
        machine.link.heal();
        if (on) {
            machine.powerOn();
            machine.start();
        }
    }
}
