package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.DeleteVolume;
import dev.holdfast.core.event.GuestEvent.DropAside;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.HoldReplication;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.ReplicateNow;
import dev.holdfast.core.event.GuestEvent.SetAside;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.VolumeOrder;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Received;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.replication.mirror.MirrorNode;
import dev.holdfast.replication.mirror.Mirrors;
import dev.holdfast.replication.mirror.Peers;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReceiveEvent;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the volumes of the guests that one incarnation of this node runs, and carries out what is ordered about
 * volumes: promote, last increment, set aside. It learns of its guests from the same start orders as recovery, and
 * from the guard whether they run. Owns the consumer.
 */
public final class ReplicationService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationService.class);
    private static final TopicPartition ORDERS = new TopicPartition(TopicCatalogue.REPLICA_COMMANDS.name(), 0);
    private static final TopicPartition STARTS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);
    /** Starts of the past that are looked at for policies, and how long at most. */
    private static final long STARTS_READ = 1_000;

    private static final int MOST_POLLS = 20;
    private static final Duration UNDER_WAY = Duration.ofSeconds(30);
    private static final Duration AGAIN = Duration.ofSeconds(15);

    private final Owner owner;
    private final String node;
    private final Incarnation incarnation;
    private final GuardClient guard;
    private final VolumeDriver driver;
    private final ReplicaFloors floors;
    private final InFlightReceives receives = new InFlightReceives();
    private final VolumeOrders orders;
    private final SnapshotSender sender;
    private final Mirrors mirrors;
    private final Supplier<List<String>> others;
    private final LastIncrement lastIncrement;
    private final ReportWriter<ReplicaReport> reports;
    private final FoundBranches branches;
    private final KeptSnapshots kept;
    private final InetSocketAddress listen;
    private final Admission admission;
    private final Duration stallLimit;
    private final Supplier<Duration> clock;
    private final Function<StartGuest, Placeholders> placeholders;
    private final Function<String, Optional<GuestState>> known;
    private final Consumer<byte[], byte[]> consumer;
    private final TopicReader reader;
    private final Predicate<ReplicaReport> carried;
    // By storage name, as the workers: a guest's name may pass to another guest.
    private final Map<String, OwnedGuest> owned = new ConcurrentHashMap<>();
    private final Map<String, StartGuest> started = new ConcurrentHashMap<>();
    // By the guest's name.
    private final Map<String, StartGuest> heard = new ConcurrentHashMap<>();
    private final Map<String, DiskGrowth> growths = new ConcurrentHashMap<>();
    private final Map<String, HoldReplication> holds = new ConcurrentHashMap<>();
    private final Map<String, ReplicationPolicy> policies = new ConcurrentHashMap<>();
    private final Map<String, ExecutorService> workers = new ConcurrentHashMap<>();
    private final ReadingLoop loop;
    private volatile List<String> peers = List.of();
    private ReplicaServer server;

    /**
     * @param listen where this node receives
     * @param stallLimit by {@link Stall}
     * @param floors this machine's replica floors
     * @param sender sends to the other nodes
     * @param peers for mirrors and live migrations
     * @param others the other nodes of the cluster: the targets of a guest that names none; asked again and again
     * @param clock the node's witness clock
     * @param placeholders what stands for what in the commands of a guest that is started here
     * @param known a guest as the log shows it by now; empty before that was read here
     */
    public ReplicationService(
            Owner owner,
            InetSocketAddress listen,
            Admission admission,
            Duration stallLimit,
            GuardClient guard,
            VolumeDriver driver,
            ReplicaFloors floors,
            SnapshotSender sender,
            Peers peers,
            Supplier<List<String>> others,
            TopicWriter<ReplicaReport> reports,
            Supplier<Duration> clock,
            Function<StartGuest, Placeholders> placeholders,
            Function<String, Optional<GuestState>> known,
            Consumer<byte[], byte[]> consumer,
            RecordDecoder decoder) {
        this.owner = owner;
        this.node = owner.node();
        this.incarnation = owner.incarnation();
        this.listen = listen;
        this.admission = admission;
        this.stallLimit = stallLimit;
        this.guard = guard;
        this.driver = driver;
        this.floors = floors;
        this.sender = sender;
        this.reports = new ReportWriter<>(reports, ReplicaReport::guest, RoutineReports::subjectOf, "replica-reports");
        this.branches = new FoundBranches(owner, driver, this.reports::file);
        this.clock = clock;
        this.placeholders = placeholders;
        this.known = known;
        this.kept = new KeptSnapshots(known, clock);
        this.carried = report -> reports.carries(report);
        this.mirrors = new Mirrors(new MirrorNode(driver, () -> guard.runFolder(), peers, known, this.reports::file, carried, clock));
        this.orders = new VolumeOrders(node, incarnation, guard, driver, floors, receives, mirrors);
        this.lastIncrement = new LastIncrement(owner, driver, clock, sender, this.reports::file);
        this.consumer = consumer;
        this.reader = new TopicReader(consumer, decoder);
        this.others = others;
        this.loop = new ReadingLoop("replica-commands", consumer, POLL, this::read);
    }

    /** How much is kept of what others run. */
    private void learnPolicies() {
        List<TopicPartition> starts = List.of(STARTS);
        consumer.assign(starts);
        long end = consumer.endOffsets(starts).get(STARTS);
        consumer.seek(STARTS, Math.max(consumer.beginningOffsets(starts).get(STARTS), end - STARTS_READ));
        for (int polls = 0; polls < MOST_POLLS && consumer.position(STARTS) < end; polls++) {
            reader.poll(POLL).forEach(this::noteStart);
        }
    }

    private void noteStart(Received received) {
        if (received instanceof Received.Message message && message.body() instanceof StartGuest start) {
            policies.put(start.guest(), start.spec().replication());
        }
    }

    /**
     * Begins to receive, to replicate and to carry out orders.
     *
     * @param from by topic the offset that it had before the incarnation's first beat: orders begin there, or with the oldest
     *     that is kept. A process that takes the place of one that ended reads them once more, and the floors refuse what was done
     * @throws IOException if the address to receive on is taken
     */
    public void begin(Map<String, Long> from) throws IOException {
        learnPolicies();
        consumer.assign(List.of(ORDERS, STARTS));
        List.of(ORDERS, STARTS).forEach(topic -> consumer.seek(topic, from.get(topic.topic())));
        server = ReplicaServer.start(
                new ReplicaServer.Config(listen, node, incarnation, stallLimit, admission), driver, floors, receives,
                mirrors, this::onReceive);
        loop.begin();
        Thread.ofVirtual().name("found-branches").start(branches::tellAll);
    }

    private void read() {
        peers = List.copyOf(others.get());
        owned.forEach((volume, guest) -> guest.replicateTo(targets(started.get(volume).guest())));
        growths.forEach((name, growth) -> known.apply(name).ifPresent(growth::look));
        reader.pollKept(POLL).forEach(this::take);
    }

    private void take(Received received) {
        noteStart(received);
        if (received instanceof Received.Message message && message.body() instanceof ReplicateNow now) {
            kept.hear(now);
        }
        if (received instanceof Received.Message message && message.body() instanceof GuestOrder order
                && order.node().equals(node) && order.incarnation().equals(incarnation)) {
            carryOut(order, message.origin().offset());
        }
    }

    private void onReceive(ReceiveEvent event) {
        switch (event) {
            case ReceiveEvent.Stored stored -> onStored(stored);
            case ReceiveEvent.Kept kept -> {
                LOG.warn("the replica of {} was newer than what epoch {} began with on {}: it is kept as {}",
                        kept.hello().guest(), kept.hello().epoch(), kept.hello().source(), kept.aside().name());
                branches.tell(kept.hello().volume(), kept.aside());
            }
            case ReceiveEvent.Answered answered -> retainReplicas(answered.guest(), answered.volume());
            case ReceiveEvent.Refused refused ->
                LOG.info("refused to receive from {}: {}", refused.from(), refused.refusal().detail());
            case ReceiveEvent.Failed failed -> {
                LOG.info("receive of {} from {} failed: {}", failed.hello().guest(), failed.hello().source(),
                        failed.detail());
                if (failed.cause() == ReceiveEvent.Cause.NO_SPACE) {
                    retainReplicas(failed.hello().guest(), failed.hello().volume());
                }
            }
            case ReceiveEvent.Progress progress -> { }
        }
    }

    private void onStored(ReceiveEvent.Stored stored) {
        reports.file(new ReplicaReport.Replicated(
                stored.hello().guest(), node, incarnation, stored.snapshot().snapshot(), stored.bytes(), stored.took(),
                stored.base().orElse(null)));
        mirrors.stored(stored.hello(), stored.snapshot().snapshot());
        try {
            worker(stored.hello().volume()).execute(() -> standBy(stored.hello().volume()));
        } catch (RejectedExecutionException closed) {
            // The next replica does it, or the promotion.
        }
    }

    private void standBy(String volume) {
        try {
            driver.standBy(volume);
        } catch (IOException failed) {
            LOG.warn("a failover of {} to this node has to copy its disks first: {}", volume, Failure.describe(failed));
        }
    }

    /** That of its last start, or of its specification if that start was too long ago; while it is not known, all copies stay. */
    Optional<ReplicationPolicy> policy(String guest) {
        return Optional.ofNullable(policies.get(guest)).or(() -> specified(guest));
    }

    private Optional<ReplicationPolicy> specified(String guest) {
        return known.apply(guest).map(state -> state.spec().replication());
    }

    private void retainReplicas(String guest, String volume) {
        policy(guest).ifPresent(policy -> retain(guest, volume, policy.keepTargets()));
    }

    private void retain(String guest, String volume, int keep) {
        try {
            Optional<Set<String>> named = kept.ids(guest);
            if (named.isPresent()) {
                driver.retain(volume, keep, named.get());
            }
        } catch (IOException failed) {
            LOG.warn("old snapshots of {} were not removed: {}", guest, failed.getMessage());
        }
    }

    private void carryOut(GuestOrder order, long offset) {
        switch (order) {
            case StartGuest start -> {
                heard.put(start.guest(), start);
                worker(volumeOf(start)).execute(() -> own(start));
            }
            case PromoteReplica promote -> inTurn(promote, () -> reports.file(orders.promote(promote)));
            case SetAside aside -> inTurn(aside, () -> setAside(aside, null));
            case ReplicateFinal last -> inTurn(last, () -> replicateFinal(last));
            case ReplicateNow now -> inTurn(now, () -> replicateNow(now));
            case HoldReplication hold -> {
                holds.put(hold.guest(), hold);
                inTurn(hold, () -> hold(hold));
            }
            case DeleteVolume delete -> inTurn(delete, () -> delete(delete, null));
            case DropAside drop -> inTurn(drop, () -> reports.file(orders.dropAside(drop, offset)));
            default -> { }
        }
    }

    /** An order about a run has none of its own. */
    private String volumeOf(GuestOrder order) {
        if (order instanceof VolumeOrder named) {
            return named.storageName();
        }
        StartGuest start = heard.get(order.guest());
        return start == null ? order.guest() : start.spec().storageName();
    }

    /** Tried until it is done or this is closed; a failure is reported when it is news. */
    private void delete(DeleteVolume order, String lastFailure) {
        OwnedGuest guest = owned.get(order.storageName());
        if (guest != null && guest.epoch() < order.epoch()) {
            owned.remove(order.storageName()).close();
        }
        ReplicaReport.DeletionReport report = orders.delete(order);
        if (report.failure() == null || !report.failure().equals(lastFailure)) {
            reports.file(report);
        }
        if (report.failure() != null) {
            later(order, () -> delete(order, report.failure()));
        }
    }

    /** The log asks once, and no machine migrates here before it is done. So it is tried for as long as the log waits for it. */
    private void setAside(SetAside order, ReplicaReport last) {
        ReplicaReport report = orders.setAside(order);
        if (!report.equals(last)) {
            reports.file(report);
        }
        if (report instanceof ReplicaReport.SetAsideFailed) {
            later(order, () -> known.apply(order.guest())
                    .filter(guest -> (incarnation + "/" + order.epoch()).equals(guest.asideAsked().get(node)))
                    .ifPresent(_ -> setAside(order, report)));
        }
    }

    private void later(VolumeOrder order, Runnable work) {
        ExecutorService worker = worker(order.storageName());
        CompletableFuture.delayedExecutor(AGAIN.toMillis(), TimeUnit.MILLISECONDS).execute(() -> {
            if (!worker.isShutdown()) {
                worker.execute(work);
            }
        });
    }

    private void inTurn(GuestOrder order, Runnable work) {
        LOG.info("{}", order.summary());
        worker(volumeOf(order)).execute(() -> {
            try {
                work.run();
            } catch (RuntimeException failed) {
                LOG.error("command failed: {}", order.summary(), failed);
            }
        });
    }

    private ExecutorService worker(String guest) {
        return workers.computeIfAbsent(guest, name -> Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("volume-" + name).daemon().factory()));
    }

    private void own(StartGuest start) {
        String volume = start.spec().storageName();
        OwnedGuest before = owned.remove(volume);
        if (before != null) {
            before.close();
        }
        started.put(volume, start);
        try {
            sender.begins(start);
        } catch (IOException unreadable) {
            LOG.warn("cannot tell which snapshot {} started from: {}", start.guest(), unreadable.getMessage());
        }
        GuardedRun run = new GuardedRun(start, guard, placeholders);
        OwnedGuest now = new OwnedGuest(start, owner, run, driver, clock, reports::file, peer -> feed(start, peer),
                () -> retain(start.guest(), volume, start.spec().replication().keep()));
        now.replicateTo(targets(start.guest()));
        HoldReplication hold = holds.get(start.guest());
        // The two come on different topics; an order about a run is always given after the order to start it.
        if (hold != null && hold.epoch() == start.epoch()) {
            now.hold(hold.hold());
        }
        owned.put(volume, now);
        if (start.spec().machine() != null) {
            mirrors.own(start, now, () -> placeholders.apply(start).address(), () -> run.state() == OwnedProcess.State.RUN);
            growths.put(start.guest(), new DiskGrowth(
                    start, driver.livePath(volume), MachineSockets.of(guard.runFolder(), start.guest()).copies(),
                    () -> run.state() == OwnedProcess.State.RUN, this::fileIfCarried));
        }
    }

    private void fileIfCarried(ReplicaReport report) {
        if (carried.test(report)) {
            reports.file(report);
        }
    }

    /** Sends a guest's snapshots to a node, from the next one that is taken. */
    private TargetFeed feed(StartGuest start, String peer) {
        SnapshotSender namedFirst = new NamedFirstSender(
                sender.from(start.spec().storageName(), start.epoch()), () -> kept.missing(start.guest(), node, peer), clock);
        return new TargetFeed(start.guest(), owner, peer, start.spec().replication().interval(), namedFirst, reports::file, clock);
    }

    /** By the newest specification, not that of the start: placement counts on a change at once. */
    List<String> targets(String guest) {
        ReplicationPolicy policy = specified(guest).orElseGet(() -> policies.getOrDefault(guest, ReplicationPolicy.DEFAULT));
        return peers.stream().filter(policy::isTarget).toList();
    }

    private void hold(HoldReplication order) {
        OwnedGuest guest = owned.get(volumeOf(order));
        if (guest != null && guest.epoch() == order.epoch()) {
            guest.hold(order.hold());
        }
    }

    private void replicateNow(ReplicateNow order) {
        OwnedGuest guest = owned.get(volumeOf(order));
        if (guest != null && guest.epoch() == order.epoch()) {
            guest.replicateTo(targets(order.guest()));
            guest.replicateNow(order.command());
        } else {
            reports.file(new ReplicaReport.SnapshotDropped(
                    order.guest(), node, incarnation, order.epoch(), 0,
                    "it does not run here under epoch " + order.epoch(), null, order.command()));
        }
    }

    /** The node stops in order: returns once the machines that are mirrored here do without it. */
    public void leave() {
        try {
            mirrors.leave();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** How the copies of each guest that runs here stand, in the order of their names. */
    public List<CopyStatus> copies() {
        return owned.values().stream()
                .flatMap(guest -> guest.status().stream())
                .sorted(Comparator.comparing(CopyStatus::guest))
                .toList();
    }

    private void replicateFinal(ReplicateFinal order) {
        try {
            OwnedGuest guest = owned.get(volumeOf(order));
            if (guest != null && guest.epoch() == order.epoch()) {
                guest.endSchedule(UNDER_WAY);
            }
            boolean machine = known.apply(order.guest()).filter(state -> state.spec().machine() != null).isPresent();
            lastIncrement.carryOut(order, started.get(order.storageName()), machine, () -> mayRun(order));
            policy(order.guest()).ifPresent(policy -> retain(order.guest(), order.storageName(), policy.keep()));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** It may have been renamed and started since the order was given. */
    private boolean mayRun(ReplicateFinal order) {
        return !(guard.list() instanceof Answer.Given<List<GuestView>> given)
                || given.value().stream().anyMatch(view -> view.guest().equals(order.guest())
                        || Optional.ofNullable(heard.get(view.guest()))
                                .filter(start -> start.spec().storageName().equals(order.storageName())).isPresent());
    }

    @Override
    public void close() {
        loop.close();
        mirrors.close();
        closeServer();
        owned.values().forEach(OwnedGuest::close);
        workers.values().forEach(ExecutorService::shutdown);
        reports.close();
    }

    private void closeServer() {
        try {
            if (server != null) {
                server.close();
            }
        } catch (IOException failed) {
            LOG.warn("the replica server did not close: {}", failed.getMessage());
        }
    }
}
