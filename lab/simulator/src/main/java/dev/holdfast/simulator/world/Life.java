package dev.holdfast.simulator.world;

import dev.holdfast.core.agent.Beating;
import dev.holdfast.core.agent.Feeder;
import dev.holdfast.core.agent.GuestHost;
import dev.holdfast.core.agent.IncarnationInput;
import dev.holdfast.core.agent.IncarnationLifecycle;
import dev.holdfast.core.agent.IncarnationRule;
import dev.holdfast.core.agent.IncarnationState;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.Pulse;
import dev.holdfast.core.agent.RestartPause;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardPhase;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.LeaseStep;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.engine.Trap;
import dev.holdfast.simulator.world.log.Logged;
import dev.holdfast.simulator.world.log.Published;
import dev.holdfast.simulator.world.log.Reader;
import dev.holdfast.simulator.world.power.Fencer;
import dev.holdfast.simulator.world.storage.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One attempt of a node's services to begin or resume an incarnation. It runs the product's {@link IncarnationLifecycle}. */
public final class Life extends Services {

    private static final long RETRY = 250 * Chance.MILLI;
    private static final int FIRST_CHECK = 3;
    private static final int BEATS_BETWEEN_CHECKS = 120;
    private static final long LOOK = 100 * Chance.MILLI;

    /** The number of its connection to the guard. */
    final long client;
    RunningGuests running = new RunningGuests();
    public final SeenBeats seen = new SeenBeats();
    final Reports guestReports;
    public final Reports replicaReports;
    public final Replication replication;
    long lastArrival;
    final Orders orders;
    private final List<Reader> readers = new ArrayList<>();
    private ClusterSettings settings;
    private long newsFrom;
    private long settingsVersion;
    private IncarnationState state = new IncarnationState.ReadingLog();
    private Incarnation incarnation;
    private Beating beating;
    private Feeder feeder;
    private GuardConnection connection;
    /** The last beat of the process before; 0 unless the incarnation is resumed. */
    private long resumedAfter;
    private Fencer fencer;
    private Reader powerOrders;
    private boolean hasCheckedGuard;
    private boolean first = true;
    private long begunAt;
    private long leaseOrigin;
    private long lastAckedSend;
    private Duration lastAckedWorth = Duration.ZERO;
    private long stoodStill;

    Life(Machine machine) {
        super(machine);
        this.client = ++machine.connections;
        this.guestReports = new Reports(this, world.log.guestReports);
        this.replicaReports = new Reports(this, world.log.replicaReports);
        this.replication = new Replication(this);
        this.orders = new Orders(this);
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    /** Whether it has come to its first beat and receives replicas. */
    public boolean isAtWork() {
        return isAlive() && beating != null;
    }

    long begunAt() {
        return begunAt;
    }

    boolean hasWorkedFor(long nanos) {
        return isAtWork() && world.now() - begunAt >= nanos;
    }

    @Override
    boolean leaseEnds() {
        return beating != null && beating.left().compareTo(timing().wd()) < 0;
    }

    @Override
    boolean isPresent() {
        return machine.life == this;
    }

    // ---- beginning

    void begin() {
        in(world.chance.millis(5, 50), this::readLog);
    }

    private void readLog() {
        if (!machine.isConnected() || !world.log.available()) {
            in(RestartPause.NOT_READY.toNanos(), this::readLog);
            return;
        }
        newsFrom = world.log.events.end();
        settings = world.settings();
        NodeState known = world.committed().node(machine.name);
        // Services that start after a fence find it in the state, where the fault of a false fence cannot put it.
        boolean isFenced = machine.falselyFenced.contains(known.incarnation());
        take(new IncarnationInput.LogRead(isFenced ? known.with(Liveness.FENCED) : known));
    }

    private void take(IncarnationInput input) {
        IncarnationLifecycle.Step step = world.parts.incarnation(state, input);
        boolean changes = !step.state().equals(state);
        state = step.state();
        if (changes && state instanceof IncarnationState.Refused refused) {
            world.note(() -> machine + ": refuses to begin: " + refused.why());
            world.rule("R1_REFUSED");
            machine.refused = true;
            vanish();
            machine.life = null;
        }
        boolean isOver = changes && (state instanceof IncarnationState.Ended || state instanceof IncarnationState.Failed);
        carryOut(step.actions(), isOver ? this::end : () -> { });
    }

    /** Some actions take their time, and the process may stand still or die in between. */
    private void carryOut(List<IncarnationLifecycle.Action> actions, Runnable then) {
        if (actions.isEmpty()) {
            then.run();
            return;
        }
        Runnable rest = () -> carryOut(actions.subList(1, actions.size()), then);
        Runnable all = () -> {
            carryOut(actions.getFirst());
            rest.run();
        };
        switch (actions.getFirst()) {
            case WAIT -> in(LOOK, all);
            case CHECK_GUARD -> {
                if (state instanceof IncarnationState.AwaitingGuard && !hasCheckedGuard) {
                    hasCheckedGuard = true;
                    in(world.chance.millis(10, 100), all);
                } else {
                    all.run();
                }
            }
            case BEGIN -> in(world.chance.millis(1, 10), () -> {
                if (state instanceof IncarnationState.Current) {
                    all.run();
                }
            });
            case GIVE_UP -> {
                if (hasLapsed()) {
                    act(Trap.Place.BEFORE_GIVE_UP, all);
                } else {
                    all.run();
                }
            }
            default -> all.run();
        }
    }

    private void carryOut(IncarnationLifecycle.Action action) {
        switch (action) {
            case ASK_TO_RESUME -> askToResume();
            case READ_PAST -> readPast();
            case WAIT -> { }
            case CHECK_GUARD -> checkGuard();
            case BEGIN -> beginAnew();
            case RESUME -> resume();
            case START_HEARTBEATS -> beginBeating();
            case STOP_HEARTBEATS -> stopBeating();
            case END_GUESTS_AND_DISARM -> endGuests();
            case GIVE_UP -> giveUp();
            case REPORT -> report();
            case JOIN_ANEW -> joinAnew();
        }
    }

    private void askToResume() {
        if (machine.guard != null && machine.guard.resumes(this)) {
            incarnation = machine.guard.state().newest();
            take(new IncarnationInput.GuardHolds(incarnation));
        } else {
            take(new IncarnationInput.GuardHoldsNone());
        }
    }

    private void readPast() {
        KnownBeat newest = world.log.newestBeat(machine.name);
        if (machine.disk.incarnation != null && world.parts.diskWentBack(
                machine.disk.incarnation.incarnation(), machine.disk.beat, newest)) {
            take(new IncarnationInput.DiskWentBack("the log knows more"));
        } else {
            take(new IncarnationInput.PastRead(
                    machine.identity(), newest == null ? null : newest.incarnation(), world.committed().node(machine.name).replaced()));
        }
    }

    private void joinAnew() {
        world.note(() -> machine + ": its disk went back, and it joins anew");
        world.rule("R1_DISK_WENT_BACK");
        vanish();
        machine.life = null;
        machine.joinsAnew.run();
    }

    /** On a disk that hangs, the incarnation could not be persisted. */
    private void checkGuard() {
        GuardPhase phase = machine.guard == null ? null : machine.guard.state().phase();
        boolean isQuiet = phase instanceof GuardPhase.Unarmed || phase instanceof GuardPhase.Expired;
        take(new IncarnationInput.GuardChecked(phase instanceof GuardPhase.Guarding, isQuiet && machine.diskHangs() == 0));
    }

    private void beginAnew() {
        incarnation = ((IncarnationState.Current) state).incarnation();
        machine.disk.incarnation = new IncarnationRule.Filed(machine.bootId, incarnation);
        world.note(() -> machine + ": begins as " + incarnation);
        world.rule("R1_BEGUN");
        if (machine.guard != null) {
            machine.guard.begin(this);
            connection = new GuardConnection(this, settings);
        }
    }

    private void resume() {
        world.note(() -> machine + ": resumes " + incarnation);
        world.rule("RESUMED");
        running = new RunningGuests(machine.guard.guests().epochs(), _ -> { });
        resumedAfter = machine.guard.state().guarded().services().announced().seq();
        connection = new GuardConnection(this, settings);
    }

    private void beginBeating() {
        begunAt = world.now();
        readers.add(new Reader(world, this, world.log.heartbeats, this::readBeats));
        readers.add(new Reader(world, this, world.log.guestCommands, orders::read));
        readers.add(new Reader(world, this, world.log.replicaCommands, orders::read));
        Reader news = new Reader(world, this, world.log.events, this::readEvents);
        readers.add(news);
        if (world.rack != null) {
            fencer = new Fencer(this, settings);
            powerOrders = new Reader(world, this, world.log.fenceCommands, fencer::readOrders);
            readers.add(powerOrders);
        }
        leaseOrigin = machine.leaseNow();
        Pulse pulse = new Pulse(
                machine.name, settings.heartbeatTopicId(), incarnation, machine.bootId,
                machine.hasDevice ? "device" : "process", settings.version());
        settingsVersion = settings.version();
        beating = new Beating(
                pulse, settings.timingOfNodes(), world.parts.lease(), new Clocks(), this::seenThen, running::now,
                () -> machine.pool, () -> null);
        feeder = new Feeder(beating, new FedGuard());
        beating.announceTo(connection == null ? _ -> Optional.empty() : connection);
        if (resumedAfter > 0) {
            beating.resumeAfter(resumedAfter);
        }
        if (world.namesRoles) {
            beating.nameRoles(() -> world.rolesOf(machine));
        }
        news.goBack(world.log.events.end() - newsFrom);
        beat();
        in(world.chance.millis(0, 250), this::feed);
        if (resumedAfter > 0) {
            readers.get(1).goBack(world.log.guestCommands.end() - connection.guard.orders().guests());
            readers.get(2).goBack(world.log.replicaCommands.end() - connection.guard.orders().replicas());
        }
    }

    private final class Clocks implements Beating.Clocks {

        @Override
        public Duration lease() {
            return Duration.ofNanos(machine.leaseNow() - leaseOrigin + stoodStill);
        }

        @Override
        public Duration witness() {
            return machine.clock.witness().plusNanos(stoodStill);
        }
    }

    /** Asked between the look at the lease and the look at the clock that a beat is sent with. */
    private Map<String, Heartbeat.Seen> seenThen() {
        Map<String, Heartbeat.Seen> quoted = seen.now();
        long stands = machine.sprung(Trap.Place.BEFORE_CLOCK, leaseEnds());
        if (stands > 0) {
            pause(stands);
            // What is left of the pause comes after the clock was read.
            stoodStill = (long) (stands * (1 - 3 * world.rho()));
        }
        return quoted;
    }

    Timing timing() {
        return beating == null ? settings.timing() : beating.timing();
    }

    // ---- beats, lease, guard

    private void beat() {
        if (machine.diskHangs() > 0 && world.parts.holdsBeatsBack()) {
            world.rule("R2_HELD_BACK");
            if (connection != null && !connection.isLost()) {
                connection.guard.take(new GuardInput.PauseAsks(client, incarnation));
            }
            in(timing().beat().toNanos(), this::beat);
            return;
        }
        Beating.Beat next = beating.beat();
        long at = machine.clock.boot() + stoodStill;
        stoodStill = 0;
        switch (next) {
            case Beating.Beat.Send send -> {
                world.invariants.lease(new LeaseStep.Sent(machine.name, incarnation, at, send.beat().lease()));
                noteSettings(send.beat());
                at(pausedUntil() + timing().beat().toNanos(), this::beat);
                act(Trap.Place.BEFORE_SEND, () -> send(send, at));
            }
            case Beating.Beat.Withheld() -> in(timing().beat().toNanos(), this::beat);
            case Beating.Beat.Over(Lapsed.Reason reason, String detail) -> take(new IncarnationInput.LeaseLost(reason, detail));
        }
    }

    private void noteSettings(Heartbeat beat) {
        if (beat.settingsVersion() != settingsVersion) {
            settingsVersion = beat.settingsVersion();
            world.note(() -> machine + "/" + incarnation + " beats under settings v" + settingsVersion);
            world.rule("SETTINGS_TAKEN_ON");
        }
    }

    private void send(Beating.Beat.Send send, long at) {
        long sentAt = world.now();
        Heartbeat beat = send.beat();
        machine.link.produce(world.log.heartbeats, machine.name, beat, this, offset -> {
            world.invariants.lease(
                    new LeaseStep.Acknowledged(machine.name, incarnation, at, machine.clock.boot(), beat.lease()));
            beating.acknowledged(send, offset);
            if ((beat.seq() - resumedAfter) % BEATS_BETWEEN_CHECKS == FIRST_CHECK) {
                reportReadiness();
            }
            if (beat.seq() >= FIRST_CHECK) {
                machine.host.report(this);
            }
            beating.newestAcknowledged().ifPresent(machine.disk::file);
            if (sentAt >= lastAckedSend) {
                lastAckedSend = sentAt;
                lastAckedWorth = beat.leaseAndWd();
            }
        });
        if (first) {
            first = false;
            long stands = machine.sprung(Trap.Place.AFTER_FIRST_BEAT, false);
            if (stands > 0) {
                pause(stands);
            }
        }
    }

    void reportReadiness() {
        if (world.reportsReadiness) {
            Map<String, String> lacks = machine.lacks.stream().collect(Collectors.toMap(guest -> guest, _ -> "has no bridge br1"));
            guestReports.file(new ReadinessReport(machine.name, incarnation, machine.clock.witness(), world.hasMachines ? 64L << 30 : 0, lacks));
        }
    }

    /** Until when a suspension is covered by lease and watchdog, by the world's clock. */
    long coveredUntil() {
        if (machine.guard != null && machine.guard.runsUntil() > 0) {
            return machine.guard.runsUntil() - LOOK;
        }
        if (!isAtWork()) {
            return world.now() + 3 * Chance.SECOND;
        }
        long worth = Math.min(lastAckedWorth.toNanos(), timing().leaseAndWd().toNanos());
        return lastAckedSend + worth * 9 / 10;
    }

    private void feed() {
        switch (beating.feed()) {
            case Beating.Feeding.Feed feeding -> act(Trap.Place.BEFORE_FEED, () -> feedGuard(feeding));
            case Beating.Feeding.Wait() -> world.rule("R5_NOT_FED");
            case Beating.Feeding.Over(Lapsed.Reason reason, String detail) -> {
                take(new IncarnationInput.LeaseLost(reason, detail));
                return;
            }
        }
        if (machine.guard != null) {
            machine.guard.take(new GuardInput.CheckIn(incarnation));
        }
        in(Math.min(timing().feed().toNanos(), RETRY), this::feed);
    }

    private void feedGuard(Beating.Feeding.Feed feeding) {
        if (connection == null || connection.isLost()) {
            guardLost();
            return;
        }
        feeder.feed(feeding);
    }

    private final class FedGuard implements Feeder.Guard {

        @Override
        public boolean arm(Beating.Feeding.Feed feeding) {
            return machine.guard.arms(Life.this, deadline(feeding), feeding.wd());
        }

        @Override
        public boolean feed(Beating.Feeding.Feed feeding) {
            return machine.guard.accepts(new GuardInput.Feed(client, incarnation, deadline(feeding), feeding.wd()));
        }

        private Duration deadline(Beating.Feeding.Feed feeding) {
            return feeding.until().plusNanos(leaseOrigin);
        }
    }

    @Override
    void pause(long nanos) {
        super.pause(nanos);
        standsStill(nanos);
    }

    void standsStill(long nanos) {
        if (connection != null) {
            world.invariants.guard(new GuardStep.ServicesPaused(machine.name, incarnation, nanos));
        }
    }

    void guardExpired(GuardPhase.Expiry expiry) {
        in(world.chance.millis(1, 5), () -> take(new IncarnationInput.GuardExpired(expiry.cause(), expiry.detail())));
    }

    void guardLost() {
        in(world.chance.millis(1, 5), () -> take(new IncarnationInput.GuardLost("it was killed")));
    }

    private boolean hasLapsed() {
        return beating != null && state instanceof IncarnationState.Ended ended && ended.reason() != Lapsed.Reason.STOPPED;
    }

    private void stopBeating() {
        if (hasLapsed() && state instanceof IncarnationState.Ended(Lapsed.Reason reason, String detail)) {
            beating.lapse(reason);
            world.note(() -> machine + "/" + incarnation + " lapses: " + detail);
            world.rule("R3_LAPSED");
        }
        readers.forEach(Reader::close);
    }

    private void giveUp() {
        if (state instanceof IncarnationState.Failed) {
            world.rule("NOT_RESUMED");
            world.invariants.readOwnFence(machine.name, incarnation);
        }
        if (machine.guard == null || incarnation == null) {
            return;
        }
        if (state instanceof IncarnationState.Ended ended && ended.reason() == Lapsed.Reason.SUSPENDED) {
            world.invariants.guard(new GuardStep.GivenUp(machine.name, incarnation));
        }
        machine.guard.take(new GuardInput.GiveUp(client, incarnation, "the services gave up"));
        machine.guard.take(new GuardInput.Acknowledge(incarnation));
    }

    private void report() {
        if (beating != null && state instanceof IncarnationState.Ended(Lapsed.Reason reason, String detail)) {
            Lapsed lapsed = new Lapsed(machine.name, incarnation, reason, machine.clock.witness(), detail);
            machine.link.produce(world.log.heartbeats, machine.name, lapsed, this, offset -> { });
        }
    }

    private void end() {
        vanish();
        if (machine.guard != null) {
            machine.guard.disconnected(this);
        }
        if (state instanceof IncarnationState.Ended ended && ended.reason() == Lapsed.Reason.STOPPED) {
            machine.stopped = true;
            machine.lifeStopped(this);
        } else {
            machine.lifeEnded(this, beating == null ? Duration.ZERO : Duration.ofNanos(world.now() - begunAt));
        }
    }

    /** The process is gone; what it handed to the network may still arrive. */
    void vanish() {
        ends();
        readers.forEach(Reader::close);
        replication.close();
    }

    // ---- what it reads

    private void readBeats(List<Logged> records) {
        // Read the clock after the records were there: a witness must not claim to have known them earlier.
        Duration seenAt = machine.clock.witness();
        for (Logged record : records) {
            if (record.input().body() instanceof Heartbeat beat && !beat.node().equals(machine.name)) {
                seen.read(beat, record.input().at().offset(), seenAt);
                if (connection != null) {
                    connection.heard(beat);
                }
            }
        }
    }

    private void readEvents(List<Logged> records) {
        for (Logged record : records) {
            Event event = ((Published) record.input().body()).event();
            if (fencer != null) {
                fencer.read(event);
            }
            if (connection != null) {
                connection.read(event);
            }
            switch (event) {
                case SettingsApplied(ClusterSettings next) -> {
                    if (SettingsRule.refusalByNode(settings, next) == null) {
                        beating.offer(next.version(), next.timingOfNodes());
                        Optional.ofNullable(connection).ifPresent(told -> told.take(next));
                    }
                }
                case NodeFenced fenced when fenced.ends(machine.name, incarnation) -> {
                    world.rule("OWN_FENCE");
                    world.invariants.readOwnFence(machine.name, incarnation);
                    take(new IncarnationInput.Fenced(fenced));
                    if (hasLapsed()) {
                        return;
                    }
                }
                default -> { }
            }
        }
    }

    private boolean isStopping() {
        return state instanceof IncarnationState.Stopping;
    }

    public boolean holdsLease() {
        return !isStopping() && beating.holdsLease();
    }

    /** Recovery asks the guard whether it is armed. */
    GuestHost.Permit permit() {
        boolean isArmed = !isStopping() && connection != null && !connection.isLost() && connection.guard.refusalOfStart(incarnation).isEmpty();
        return new GuestHost.Permit(isArmed, isArmed);
    }

    void lagsUntil(long time) {
        readers.stream().skip(1).forEach(reader -> reader.lagsUntil(time));
    }

    void readAgain(long records) {
        readers.stream().skip(1).forEach(reader -> reader.goBack(records));
    }

    /** From their beginning; false if it reads none yet. */
    public boolean readPowerOrdersAgain() {
        if (powerOrders != null) {
            powerOrders.goBack(world.log.fenceCommands.end());
        }
        return powerOrders != null;
    }

    // ---- an orderly end

    void stop() {
        if (isAtWork()) {
            take(new IncarnationInput.Stop("asked"));
        }
    }

    private void endGuests() {
        if (machine.guard != null) {
            world.invariants.guard(new GuardStep.GivenUp(machine.name, incarnation));
            machine.guard.take(new GuardInput.StopNode(incarnation));
        }
        world.struck(Fault.NODE_STOPPED);
        world.note(() -> machine + "/" + incarnation + " is stopped in an orderly way");
        orders.nodeStops();
        awaitStopped(world.now() + 20 * Chance.SECOND);
    }

    private void awaitStopped(long deadline) {
        boolean done = running.now().isEmpty() && guestReports.isDone();
        if (!done && world.now() < deadline) {
            in(50 * Chance.MILLI, () -> awaitStopped(deadline));
            return;
        }
        boolean isDisarmed = machine.guard != null
                && machine.guard.accepts(new GuardInput.Disarm(client, incarnation, machine.guard.guests().isEmpty() ? 0 : 1));
        take(new IncarnationInput.GuestsEnded(isDisarmed));
    }
}
