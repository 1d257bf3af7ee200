package dev.holdfast.simulator.world;

import dev.holdfast.simulator.world.engine.Story;
import dev.holdfast.simulator.world.engine.Coverage;
import dev.holdfast.simulator.world.engine.Scheduler;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Run;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.log.Log;
import dev.holdfast.simulator.world.log.Reader;
import dev.holdfast.simulator.world.log.Topic;
import dev.holdfast.simulator.world.power.Rack;
import dev.holdfast.simulator.world.storage.Content;
import dev.holdfast.simulator.world.storage.Copies;
import dev.holdfast.simulator.world.storage.Rollbacks;
import dev.holdfast.simulator.world.storage.Volume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Everything there is in a run, and what is physically true of it. */
public final class World {

    public final Scheduler scheduler = new Scheduler();
    public final Chance chance;
    /** What is left to chance about a boot: no two machines come up at one moment. */
    final Chance boots;
    public final Parts parts;
    final Coverage coverage;
    public final List<Machine> machines = new ArrayList<>();
    public final Log log;
    public final Decider decider;
    public final Judges invariants;

    /** Null in a run without power fencing. */
    public Rack rack;

    /** Whether heartbeats name the leading roles. No node hands one over when it is told to. */
    boolean namesRoles;
    /** Whether guests are virtual machines, which migrate live and may be mirrored. */
    boolean hasMachines;
    /** Whether guests have an order, rules and a load, and people plan work. */
    boolean hasPlans;
    /** What guests use, where that is measured. */
    final Map<String, Usage> usage = new HashMap<>();
    /** Whether nodes report which guests they can start. Without that, the rules are those during an upgrade. */
    boolean reportsReadiness = true;
    /** Whether the log states the newest rules from its first settings on. */
    public boolean hasNewestRules;

    /** Whether the disks of machines take long to read, so that a crashed one restarts from its mirror. */
    public boolean hasLargeDisks;

    public final Copies copies = new Copies(this);
    final Rollbacks rollbacks = new Rollbacks(this);
    /** Guests that fail on every node, until then. */
    final Map<String, Long> brokenUntil = new HashMap<>();

    private final Story story;
    private Onlooker onlooker = Onlooker.NOBODY;
    private final Map<Run, Machine> running = new LinkedHashMap<>();
    private long chaosEnds = Long.MAX_VALUE / 2;
    private double greatestRho;

    World(Chance chance, Parts parts, Judges invariants, Coverage coverage, Story story) {
        this(chance, chance, parts, invariants, coverage, story);
    }

    World(Chance chance, Chance boots, Parts parts, Judges invariants, Coverage coverage, Story story) {
        this.chance = chance;
        this.boots = boots;
        this.parts = parts;
        this.invariants = invariants;
        this.coverage = coverage;
        this.story = story;
        this.log = new Log(this);
        this.decider = new Decider(this);
    }

    public long now() {
        return scheduler.now();
    }

    void watchedBy(Onlooker watching) {
        onlooker = watching;
    }


    public void in(long nanos, Runnable event) {
        scheduler.in(nanos, event);
    }

    public Machine machine(String name) {
        for (Machine machine : machines) {
            if (machine.name.equals(name)) {
                return machine;
            }
        }
        throw new IllegalArgumentException("no node '" + name + "'");
    }

    public int connected() {
        int connected = 0;
        for (Machine machine : machines) {
            connected += machine.isConnected() ? 1 : 0;
        }
        return connected;
    }

    /** There are no brokers here: the first machine that is connected counts as the controller, and leads the log. */
    NodeRoles rolesOf(Machine machine) {
        boolean leads = machines.stream().filter(Machine::isConnected).findFirst().orElse(null) == machine;
        return new NodeRoles(leads, leads, machine.name.equals(decider.at()), machine.isConnected());
    }

    /** One way over the network. */
    public long latency(Machine machine) {
        return chance.millis(1, 8);
    }

    // ---- clocks

    /** The settings in force, as a node that begins finds them. */
    public ClusterSettings settings() {
        ClusterSettings inForce = committed().settings();
        return inForce != null ? inForce : (ClusterSettings) log.settings.all().getFirst().input().body();
    }

    void settingsAre(Timing timing) {
        greatestRho = greatestRho == 0 ? timing.rho() : Math.min(greatestRho, timing.rho());
    }

    /** A clock's rate within what the settings allow. */
    double someRate() {
        double lean = chance.oneIn(3) ? Math.signum(chance.lean()) : chance.lean();
        return 1 + greatestRho * 0.99 * lean;
    }

    double rho() {
        return greatestRho;
    }

    // ---- what is noted

    public void struck(Fault fault) {
        coverage.fault(fault.id());
    }

    public void rule(String name) {
        coverage.rule(name);
    }

    public void note(Supplier<String> what) {
        story.tell(now(), what);
    }

    void noteRoutine(Supplier<String> what) {
        story.tell(now(), what, true);
    }

    void committed(List<Input> inputs) {
        onlooker.committed(now(), inputs);
    }

    void decided(Decision decision) {
        coverage.rule(decision.cause().rule().name());
        scheduler.mark(decision.event().getClass().getSimpleName().hashCode() + decision.sequence());
        note(() -> "decided: " + decision.event().summary());
        onlooker.decided(now(), decision);
        if (decision.event() instanceof GuestEvent.GuestRemoved removed) {
            copies.forget(removed.guest());
        }
        if (decision.event() instanceof ClusterEvent.SettingsApplied applied) {
            ClusterSettings settings = applied.settings();
            note(settings::summary);
        }
    }

    // ---- guests as they physically run

    Collection<Run> running() {
        return running.keySet();
    }

    void started(Run run, Machine machine) {
        running.put(run, machine);
        note(() -> "RUNS: " + run);
        onlooker.started(now(), run);
        Volume volume = machine.disk.volume(run.guest());
        Content before = copies.newest(run.guest());
        Content here = volume.live == null ? Content.EMPTY : volume.live;
        boolean holdsNewest = before == null || here.holds(before);
        // A volume that vanishes between the check and the start takes no writes.
        if (volume.live != null || volume.damage == null) {
            invariants.volume(new VolumeChange.Opened(
                    run.guest(), run.node(), run.epoch(), holdsNewest, "it holds " + here + ", the newest are " + before));
            copies.started(run.guest(), here);
            if (!holdsNewest) {
                copies.goesOnFrom(run.guest(), here);
            }
        }
        volume.isPaused = false;
        volume.twinOf = 0;
        wrote(run.guest(), machine);
        invariants.started(run, running());
    }

    /** A guest writes to its live volume. */
    public void wrote(String guest, Machine machine) {
        Volume volume = machine.disk.volume(guest);
        if (volume.damage != null) {
            return;
        }
        volume.live = (volume.live == null ? Content.EMPTY : volume.live).written();
        if (volume.relay == null) {
            copies.goesOnFrom(guest, volume.live);
        } else {
            volume.relay.accept(volume.live);
        }
    }

    /** A mirrored machine sees that write done. */
    public void acknowledged(String guest, Content write) {
        copies.acknowledge(guest, write);
    }

    void ended(Run run, Machine machine) {
        if (running.remove(run) != null && !machine.disk.volume(run.guest()).isPaused) {
            wrote(run.guest(), machine);
            invariants.guard(new GuardStep.LastWrite(run, machine.clock.witness()));
        }
        note(() -> "dead: " + run);
        onlooker.ended(now(), run);
        invariants.ended(run);
    }

    /** The guests of a suspended machine do not run; what they are is kept. */
    void suspended(Machine machine) {
        List<Run> there = running.entrySet().stream()
                .filter(entry -> entry.getValue() == machine).map(Map.Entry::getKey).toList();
        there.forEach(running::remove);
        asleep.put(machine, there);
    }

    private final Map<Machine, List<Run>> asleep = new HashMap<>();

    void resumed(Machine machine) {
        for (Run run : asleep.getOrDefault(machine, List.of())) {
            if (machine.guard != null && machine.guard.guests().runs(run.guest(), run.epoch())) {
                running.put(run, machine);
                invariants.resumed(run, running());
            }
        }
        asleep.remove(machine);
    }

    // ---- the log

    public void wakeAll() {
        for (Topic topic : List.of(log.heartbeats, log.guestCommands, log.replicaCommands, log.events, log.fenceCommands)) {
            for (Reader reader : List.copyOf(topic.readers)) {
                reader.wake();
            }
        }
        decider.wake();
    }

    public ClusterState committed() {
        return decider.committed();
    }

    void chaosEndsAt(long time) {
        chaosEnds = time;
    }

    public long chaosEnds() {
        return chaosEnds;
    }
}
