package dev.holdfast.simulator.world;

import dev.holdfast.core.agent.IncarnationRule;
import dev.holdfast.core.agent.RestartPause;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.PowerStep;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.engine.Clock;
import dev.holdfast.simulator.world.engine.Trap;
import dev.holdfast.simulator.world.power.Supply;
import dev.holdfast.simulator.world.storage.Disk;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** One node's machine: power, clocks, disk, links, a guard, and the services' present life. */
public final class Machine {

    /** Longer than any run. */
    private static final long FROZEN_FOR = 86_400 * Chance.SECOND;

    public final World world;
    public final String name;
    /** Whether a watchdog device ends its guests. */
    final boolean hasDevice;
    /** How many connections its services have made to a guard. */
    long connections;
    final GuardPorts ports;
    final Clients clients;
    final ProcessStarts starts;
    public Disk disk = new Disk();
    public final Link link;
    public final Supply supply = new Supply(this);
    public final Set<Machine> cutPeers = new HashSet<>();

    /** Guests of which so many more starts fail here, which may be counted together with other machines. */
    final Map<String, AtomicInteger> startsToFail = new HashMap<>();

    /** Guests that do not end here when they are told to, so many times. */
    final Map<String, AtomicInteger> stopsToFail = new HashMap<>();

    public Clock clock;
    /** Of the hardware: another one may take the node's place. */
    public String id;
    String bootId;
    public GuardProcess guard;
    public Life life;
    public boolean powered;
    public boolean refused;
    /** Its incarnation file is gone. It may resume an incarnation, but will refuse to begin another. */
    boolean hasLostState;
    /** Lost for good: nobody switches it on, but perhaps another one in its place. */
    boolean lost;
    /** Stopped in an orderly way: only a person starts it again. */
    public boolean stopped;
    /** What becomes of it once it finds out that its disk went back. */
    Runnable joinsAnew = () -> { };
    /** A decision maker here can neither read nor commit. */
    boolean storeFails;
    public long suspendedUntil;
    private int boots;
    private int ids = 1;
    private RestartPause pause;

    // What faults have done to it.
    long slowLogUntil;
    long slowLogMost;
    long lostAppendsUntil;
    long slowAcksUntil;
    long slowAcksMost;
    long lostAcksUntil;
    public long failingReceivesUntil;
    public long slowReceivesUntil;
    public long slowReceivesMost;
    long hangingStart;
    long hangingStop;
    int failingStarts;
    public boolean promotionCut;
    /** What its services find of the pool of its volumes; null for none. */
    public PoolHealth pool;
    /** Whether no snapshot of a stopped volume can be taken, as the pool cannot be read or has no room. */
    public boolean poolGivesNothing;
    long silentGuestsUntil;
    boolean refusesStarts;
    /** Guests of which its own check says that they cannot start here. */
    List<String> lacks = List.of();
    private long diskHangsUntil;
    long servicesAwayUntil;
    long lateKill;
    final Set<Incarnation> falselyFenced = new HashSet<>();
    public long agentsHangUntil;
    Trap trap;
    /** How often the place of the trap is passed before. */
    int trapPasses;
    /** Whether the trap that sprang last lets the services die after their act. */
    boolean diesAfterAct;

    /** Per guest, how many of its next last increments fail. */
    public final Map<String, Integer> failingMoves = new HashMap<>();
    /** Its size, its UPS, and what its root allows. */
    final Host host = new Host(this);

    Machine(World world, String name, boolean hasDevice) {
        this.world = world;
        this.name = name;
        this.hasDevice = hasDevice;
        this.link = new Link(this);
        this.ports = new GuardPorts(this);
        this.clients = new Clients(this);
        this.starts = new ProcessStarts(this);
        this.id = name + "-machine-1";
    }

    // ---- what it lacks

    void getsWhatItLacks() {
        refusesStarts = false;
        if (!lacks.isEmpty()) {
            lacks = List.of();
            reportReadiness();
        }
    }

    void reportReadiness() {
        if (life != null && life.isAtWork()) {
            life.run(life::reportReadiness);
        }
    }

    // ---- its disk

    void hangDisk(long nanos) {
        world.note(() -> name + ": its disk hangs");
        diskHangsUntil = world.now() + nanos;
        clients.tellJudges();
        tellHealth(false);
        world.in(nanos, () -> tellHealth(true));
    }

    private void tellHealth(boolean answering) {
        if (life != null) {
            life.orders.health(answering);
        }
    }

    /** How long its disk will still answer nothing; zero if it answers. */
    public long diskHangs() {
        return Math.max(0, diskHangsUntil - world.now());
    }

    void repairDisk() {
        diskHangsUntil = 0;
    }

    // ---- power

    public void powerOn() {
        supply.plugged |= !lost;
        if (powered || lost || !supply.isSwitchedOn()) {
            return;
        }
        starts.repair();
        powered = true;
        stopped = false;
        boots++;
        bootId = name + "-boot-" + boots;
        suspendedUntil = 0;
        clock = new Clock(world.scheduler, world.someRate(), world.chance.millis(1_000, 9_000));
        pause = new RestartPause();
        // Unlike on a node, the first pause after a boot is 2 s, not 1 s: the times in the scenarios count on it.
        pause.afterEnd(Duration.ZERO);
        int boot = boots;
        world.in(world.boots.millis(100, 800), () -> {
            if (powered && boots == boot) {
                startGuard();
                startLife(world.chance.millis(10, 500));
            }
        });
        world.note(() -> name + ": power on, " + bootId);
        world.log.changed();
    }

    /** Its plug is pulled, and its BMC dies too. */
    public void powerOff() {
        supply.plugged = false;
        supply.bmc.forget();
        losePower(null);
    }

    /** @param order by which order; null if by none */
    public void losePower(FenceNode order) {
        if (!powered) {
            return;
        }
        world.note(() -> name + ": power lost");
        world.invariants.power(new PowerStep.Lost(name, order, world.now()));
        powered = false;
        if (guard != null) {
            guard.die();
            guard = null;
        }
        if (life != null) {
            life.vanish();
            life = null;
        }
        link.powerLost();
        world.decider.hostLost(this);
        world.log.changed();
    }

    private void startGuard() {
        guard = new GuardProcess(this);
    }

    /** The guard is killed; its guests die with it, the services notice, the supervisor starts another one. */
    void guardDies() {
        if (guard == null) {
            return;
        }
        world.note(() -> name + ": guard dies");
        guard.die();
        guard = null;
        if (life != null) {
            life.guardLost();
        }
        int boot = boots;
        world.in(world.chance.millis(50, 1_000), () -> {
            if (powered && boots == boot && guard == null) {
                startGuard();
            }
        });
    }

    // ---- the services

    private void startLife(long after) {
        int boot = boots;
        world.in(after, () -> {
            if (powered && boots == boot && life == null && !refused && !stopped && !areServicesAway()) {
                life = new Life(this);
                life.begin();
            }
        });
    }

    /** The services died where they stood. */
    public void crashServices() {
        if (life == null) {
            return;
        }
        world.note(() -> name + ": services die");
        Life ended = life;
        life = null;
        starts.noteCrash(ended);
        ended.vanish();
        if (guard != null) {
            guard.disconnected(ended);
        }
        startLife(world.chance.millis(500, 3_000));
    }

    /** The services die with their broker, and cannot be started for so long. */
    void keepServicesAway(long nanos) {
        servicesAwayUntil = Math.max(servicesAwayUntil, world.now() + nanos);
        crashServices();
        world.decider.hostLost(this);
        world.log.changed();
        world.in(nanos, () -> {
            world.log.changed();
            startLife(0);
        });
    }

    private boolean areServicesAway() {
        return servicesAwayUntil > world.now() || starts.hangs();
    }

    /** Whether nothing that lasts keeps it from being a live node. */
    public boolean isUp() {
        return powered && !refused && diskHangs() == 0 && !link.isCutForGood() && !areServicesAway();
    }

    /** An incarnation came to its end by itself. */
    void lifeEnded(Life ended, Duration lasted) {
        if (life == ended) {
            life = null;
            startLife(pause.afterEnd(lasted).toNanos());
        }
    }

    /** An incarnation was stopped in an orderly way. The next process starts with the shortest pause. */
    void lifeStopped(Life ended) {
        if (life == ended) {
            pause = new RestartPause();
            lifeEnded(ended, Duration.ZERO);
        }
    }

    public void start() {
        stopped = false;
        if (powered && life == null) {
            startLife(world.chance.millis(100, 1_000));
        }
    }

    /** What it knows of itself. */
    IncarnationRule.Machine identity() {
        return new IncarnationRule.Machine(id, bootId, disk.incarnation);
    }

    /** The id of the machine that could be bought to take its place. */
    String nextId() {
        ids++;
        return name + "-machine-" + ids;
    }

    /** Another machine with an empty disk stands where this one stood. */
    void replacedBy(String other) {
        world.note(() -> name + ": is " + other + " now, with an empty disk");
        id = other;
        disk = new Disk();
        refused = false;
        hasLostState = false;
        if (world.rack != null && world.chance.oneIn(2)) {
            world.rack.moveCables(this);
        }
        lost = false;
    }

    public boolean hearsLog() {
        return powered && link.carriesIn();
    }

    boolean isConnected() {
        return powered && link.carriesOut() && link.carriesIn() && suspendedUntil <= world.now() && !isFrozen()
                && !areServicesAway();
    }

    // ---- standing still

    /**
     * How long the services stand still now, if a pause was waiting for them here.
     *
     * @param leaseEnds whether less is left of the lease than the watchdog's time
     */
    long sprung(Trap.Place place, boolean leaseEnds) {
        if (trap == null || !trap.waitsFor(place, world.now(), leaseEnds) || trapPasses-- > 0) {
            return 0;
        }
        long stands = trap.stands();
        diesAfterAct = trap.kills();
        trap = null;
        world.struck(Fault.PAUSE);
        world.note(() -> name + ": services stand still " + place + " for " + stands / Chance.MILLI + " ms");
        return stands;
    }

    /** The services stand still until they are told to go on, or are killed; the guard does not. */
    void freezeServices() {
        if (life != null) {
            world.note(() -> name + ": services are frozen");
            life.freeze();
            life.standsStill(FROZEN_FOR);
            world.decider.hostLost(this);
            world.log.changed();
        }
    }

    void thawServices() {
        if (isFrozen()) {
            world.note(() -> name + ": services go on");
            life.thaw();
            world.log.changed();
            world.wakeAll();
        }
    }

    private boolean isFrozen() {
        return life != null && life.isFrozen();
    }

    /** The whole machine stands still, guests included. */
    void suspend(long nanos) {
        if (!powered || suspendedUntil > world.now()) {
            return;
        }
        suspendedUntil = world.now() + nanos;
        clock.suspended();
        world.suspended(this);
        world.log.changed();
        int boot = boots;
        world.scheduler.at(suspendedUntil, () -> {
            if (powered && boots == boot) {
                clock.resumed();
                world.note(() -> name + ": resumed");
                world.resumed(this);
                if (guard != null) {
                    guard.state();
                }
                world.log.changed();
                world.wakeAll();
            }
        });
    }

    /** The lease side's clock, as guard and services read it. */
    long leaseNow() {
        return world.parts.leaseClock(clock.boot(), clock.raw());
    }

    @Override
    public String toString() {
        return name;
    }
}
