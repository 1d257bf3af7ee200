package dev.holdfast.replication.mirror;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.mirror.Mirroring;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.datapath.DataPath;
import dev.holdfast.replication.datapath.IncomingMirror;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.TcpConnection;
import dev.holdfast.storage.mirror.WriteLogPlace;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mirrors and live migrations of one incarnation of a node, at either end. The maps' keys are storage names. */
public final class Mirrors implements Tunnel.Taker, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mirrors.class);
    /** Of the mirrors that a node holds for others. */
    private static final int MOST_SESSIONS = 32;

    /** For the owners to move their mirrors elsewhere, and to have the end recorded if that fails. */
    private static final Duration LEAVE_TIMEOUT = Mirroring.SUCCESSOR_TIMEOUT.plusSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Long, because the target of a live migration may be in the middle of copying a whole disk. */
    private static final Duration ARRIVAL_END_TIMEOUT = Duration.ofHours(1);

    private final MirrorNode node;
    private final MirrorProcess process;
    /** The relays that an earlier process of the service has left, until the log shows whether their runs go on. */
    private final Set<DataPath.Run> inherited;

    private final Map<String, MachineMirror> owned = new ConcurrentHashMap<>();
    private final Map<String, Arrival> arrivals = new ConcurrentHashMap<>();
    private final Map<String, TwinVolume> twins = new ConcurrentHashMap<>();
    /** Whether a volume may have write logs here. Without an entry, as after a restart, its folder is checked. */
    private final Map<String, Boolean> mayHaveLogs = new ConcurrentHashMap<>();
    /** One live migration leaves at a time. If several shared the network, none might catch up with its machine's writes. */
    private final Semaphore departures = new Semaphore(1);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("old-mirrors").factory());
    private volatile boolean leaving;
    private volatile boolean restarting;
    private volatile boolean hasBegun;

    public Mirrors(MirrorNode node, MirrorProcess process) throws IOException {
        this.node = node;
        this.process = process;
        this.inherited = new HashSet<>(process.overview().relays());
    }

    /** Until this, a service that fails to start leaves the mirror process to the next one. */
    public void begin() {
        hasBegun = true;
        timer.scheduleWithFixedDelay(this::tendProcess, 1, 1, TimeUnit.SECONDS);
        timer.scheduleWithFixedDelay(this::tidy, 1, 1, TimeUnit.SECONDS);
        timer.scheduleWithFixedDelay(() -> owned.values().forEach(MachineMirror::notePause), 1, 1, TimeUnit.SECONDS);
    }

    /** A machine is started here; see {@link LocalMachine} for the rest. */
    public void own(StartGuest start, RunSnapshots snapshots, Supplier<String> address, BooleanSupplier isThere) {
        String volume = start.spec().storageName();
        MachineMirror earlierRun = owned.remove(volume);
        if (earlierRun != null) {
            earlierRun.close();
        }
        mayHaveLogs.remove(volume);
        LocalMachine machine =
                new LocalMachine(start, node.driver().livePath(volume), node.sockets(start.guest()), address, isThere);
        owned.put(volume, new MachineMirror(node, this, machine, snapshots));
    }

    MirrorProcess process() {
        return process;
    }

    @Override
    public Optional<Connection> handOver(TcpConnection arrived) throws IOException {
        return leaving ? Optional.empty() : IncomingMirror.handOver(arrived, process);
    }

    @Override
    public Runnable take(Tunnel.Request request, Tunnel tunnel) throws IOException {
        String volume = request.hello().volume();
        if (request.kind() == Tunnel.Kind.HANDOVER) {
            onRepeatedHandover(request);
            return () -> {};
        }
        if (leaving) {
            throw new IOException("it is being stopped");
        }
        if (request.kind() == Tunnel.Kind.MIGRATION) {
            Arrival arrival = new Arrival(node, this, request, tunnel);
            if (arrivals.putIfAbsent(volume, arrival) != null) {
                throw new IOException("an earlier live migration has not ended there");
            }
            return () -> {
                arrival.run();
                arrivals.remove(volume);
            };
        }
        if (sessions().size() >= MOST_SESSIONS) {
            throw new IOException("it holds " + MOST_SESSIONS + " mirrors, which is the limit");
        }
        DataPath.Session session = new DataPath.Session(volume, request.hello().epoch(), request.number());
        WriteLogPlace place = node.store(volume).prepare(session.epoch(), session.generation());
        mayHaveLogs.remove(volume);
        return IncomingMirror.begin(tunnel, session, place, process);
    }

    private Set<DataPath.Session> sessions() throws IOException {
        return process.overview().silence().keySet();
    }

    private void onRepeatedHandover(Tunnel.Request request) throws IOException {
        Hello hello = request.hello();
        Optional<MachineMirror> target = of(hello.volume(), request.number());
        if (target.isPresent()) {
            target.get().onRepeatedHandover(new Runner(hello.source(), hello.sourceIncarnation(), hello.epoch()));
        }
    }

    /** A replica has arrived, so the write log before it can go. */
    public void stored(Hello hello, Snapshot snapshot) {
        try {
            node.store(hello.volume()).trim(snapshot);
        } catch (IOException failed) {
            LOG.warn("the write log of {} was not shortened: {}", hello.guest(), Failure.describe(failed));
        }
        mayHaveLogs.remove(hello.volume());
    }

    /** A replica has found no room. Write logs that no promotion can name make way for it. */
    public synchronized void makeRoom(Hello hello) {
        GuestState guest = node.known().apply(hello.guest()).orElse(null);
        try {
            if (guest != null && guest.spec().storageName().equals(hello.volume())) {
                node.store(hello.volume()).deleteNeverReplayed(guest, openGenerations(hello.volume()));
            }
        } catch (IOException failed) {
            LOG.warn("an old write log of {} stays: {}", hello.guest(), Failure.describe(failed));
        }
    }

    /** Rule M8: ends all that could write to the volume, or to a log of a run before that epoch. False if something lives on. */
    public boolean endBefore(String volume, long epoch, Duration within) {
        try {
            if (!endSessionsBefore(volume, epoch, within)) {
                return false;
            }
            Arrival arrival = arrivals.get(volume);
            if (arrival != null && !arrival.end(ARRIVAL_END_TIMEOUT)) {
                return false;
            }
            closeTwin(volume, twins.get(volume));
            return true;
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean endSessionsBefore(String volume, long epoch, Duration within) {
        try {
            return process.present().endSessionsBefore(volume, epoch, within);
        } catch (IOException failed) {
            return failed instanceof MirrorProcess.Gone;
        }
    }

    /** The node stops in order. Its mirrors work on until their owners have others, or have recorded their end. So no write waits. */
    public void leave() throws InterruptedException {
        leaving = true;
        long end = System.nanoTime() + LEAVE_TIMEOUT.toNanos();
        try {
            process.present().leave();
            while ((!sessions().isEmpty() || restarting && isRelaying()) && System.nanoTime() - end < 0) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (IOException gone) {
            LOG.debug("no mirror is left: {}", gone.toString());
        }
    }

    /**
     * The process ends in order, and its machines run on. They give up their mirrors and the relay too, because the mirror process
     * ends as well: the next one may be of another release.
     */
    public void leaveForRestart() throws InterruptedException {
        restarting = true;
        leave();
    }

    private boolean isRelaying() throws IOException {
        for (MachineMirror mirror : owned.values()) {
            if (mirror.isRelaying()) {
                return true;
            }
        }
        return false;
    }

    boolean isRestarting() {
        return restarting;
    }

    Semaphore departures() {
        return departures;
    }

    Optional<MachineMirror> of(String volume, long epoch) {
        return Optional.ofNullable(owned.get(volume))
                .filter(mirror -> mirror.machine().start().epoch() == epoch);
    }

    boolean isArriving(LocalMachine machine) {
        Arrival arrival = arrivals.get(machine.volume());
        return arrival != null && arrival.epoch() == machine.start().epoch();
    }

    /** The newest session of that run. */
    DataPath.Session session(String volume, long epoch) throws IOException {
        return sessions().stream()
                .filter(each -> each.volume().equals(volume) && each.epoch() == epoch)
                .max(Comparator.comparingLong(DataPath.Session::generation))
                .orElseThrow(() -> new IOException("the connection for its disks has ended"));
    }

    TwinVolume twin(String guest, String volume, long epoch, Snapshot base) throws IOException {
        closeTwin(volume, twins.get(volume));
        TwinVolume twin = new TwinVolume(node, guest, volume, epoch, base);
        twins.put(volume, twin);
        return twin;
    }

    /** The machine here takes that volume, and its next snapshot reads the disks whole. */
    void takeOverTwin(String volume) throws IOException {
        TwinVolume twin = twins.get(volume);
        if (twin != null) {
            twin.takeOver();
        }
    }

    private void closeTwin(String volume, TwinVolume twin) {
        if (twin != null) {
            try {
                twin.close();
            } catch (IOException failed) {
                LOG.warn("the disks of {} are read whole next: {}", volume, Failure.describe(failed));
            }
            twins.remove(volume, twin);
        }
    }

    private List<Long> openGenerations(String volume) throws IOException {
        return sessions().stream()
                .filter(each -> each.volume().equals(volume))
                .map(DataPath.Session::generation)
                .toList();
    }

    /** Ends what nobody needs in the mirror process, once a second: it decides nothing itself. */
    private void tendProcess() {
        try {
            for (var session : process.overview().silence().entrySet()) {
                if (session.getValue().compareTo(Tunnel.SILENCE_LIMIT) > 0
                        && !node.isLogSilent().getAsBoolean()) {
                    process.present().endSession(session.getKey());
                }
            }
            if (!inherited.isEmpty() && !node.peers().nodes().get().isEmpty()) {
                closeEndedRuns();
            }
            process.endIfUnused();
        } catch (IOException | RuntimeException failed) {
            LOG.warn("the mirror process: {}", Failure.describe(failed));
        }
    }

    private void closeEndedRuns() throws IOException {
        List<DataPath.Run> ended = inherited.stream()
                .filter(run -> node.known().apply(run.guest()).stream()
                        .flatMap(guest -> guest.runners().stream())
                        .noneMatch(runner -> runner.epoch() == run.epoch()))
                .toList();
        inherited.clear();
        for (DataPath.Run run : ended) {
            process.present().close(run);
        }
    }

    /** Closes unused twins and deletes old write logs, once a second. */
    synchronized void tidy() {
        twins.forEach((volume, twin) -> {
            if (!twin.isWanted()) {
                closeTwin(volume, twin);
            }
        });
        for (GuestState guest : node.peers().guests().get()) {
            String volume = guest.spec().storageName();
            try {
                if (mayHaveLogs.computeIfAbsent(volume, _ -> node.store(volume).exists())) {
                    node.store(volume).tidy(node.name(), guest, openGenerations(volume));
                }
            } catch (IOException | RuntimeException failed) {
                LOG.warn("an old write log of {} stays: {}", guest.name(), Failure.describe(failed));
                mayHaveLogs.put(volume, false);
            }
        }
    }

    @Override
    public void close() {
        leaving = true;
        timer.shutdown();
        owned.values().forEach(MachineMirror::close);
        // Sessions end before twins do, or a session could confirm a write that its twin lacks.
        try {
            if (hasBegun) {
                process.close();
            }
        } catch (IOException failed) {
            LOG.warn("{}", failed.getMessage());
        }
        twins.forEach(this::closeTwin);
    }
}
