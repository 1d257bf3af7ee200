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
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Received;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.messaging.KeptOrders;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.mirror.LogSilence;
import dev.holdfast.replication.mirror.MirrorNode;
import dev.holdfast.replication.mirror.Mirrors;
import dev.holdfast.replication.mirror.Peers;
import dev.holdfast.replication.order.OrderBacklog;
import dev.holdfast.replication.order.VolumeQueues;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the volumes of the guests that one incarnation of this node runs, and carries out what is ordered about
 * volumes: promote, last increment, set aside. It learns of its guests from the same start orders as recovery, and
 * from the guard whether they run. This class reads the orders, and hands each to {@link OwnedRuns} or {@link VolumeOrders}
 * in its volume's turn. Owns the consumer.
 */
public final class ReplicationService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationService.class);
    private static final TopicPartition ORDERS = new TopicPartition(TopicCatalogue.REPLICA_COMMANDS.name(), 0);
    private static final TopicPartition STARTS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);
    /** Starts of the past that are looked at for policies. */
    private static final long STARTS_READ = 1_000;

    private static final int MOST_EMPTY_POLLS = 20;

    private final String node;
    private final Incarnation incarnation;
    private final ReplicaServer.Config config;
    private final VolumeDriver driver;
    private final ReplicaFloors floors;
    private final InFlightReceives receives = new InFlightReceives();
    private final VolumeQueues queues = new VolumeQueues();
    private final OrderBacklog backlog = new OrderBacklog();
    private final ReportWriter<ReplicaReport> reports;
    private final GuestPolicies policies;
    private final KeptSnapshots kept;
    private final Mirrors mirrors;
    private final OwnedRuns runs;
    private final ReceivedReplicas replicas;
    private final VolumeOrders orders;
    private final FoundBranches branches;
    private final Supplier<List<String>> others;
    private final Function<String, Optional<GuestState>> known;
    private final Consumer<byte[], byte[]> consumer;
    private final Peers peers;
    private final TopicReader reader;
    private KeptOrders keptOrders = KeptOrders.NONE;
    private final ReadingLoop loop;
    private ReplicaServer server;

    /**
     * @param listen where this node receives
     * @param stallLimit by {@link Stall}
     * @param floors this machine's replica floors
     * @param sender sends to the other nodes
     * @param peers for mirrors and live migrations
     * @param mirrorProcess carries the writes of mirrors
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
            MirrorProcess mirrorProcess,
            Supplier<List<String>> others,
            TopicWriter<ReplicaReport> reports,
            Supplier<Duration> clock,
            Function<StartGuest, Placeholders> placeholders,
            Function<String, Optional<GuestState>> known,
            Consumer<byte[], byte[]> consumer,
            RecordDecoder decoder) throws IOException {
        this.node = owner.node();
        this.incarnation = owner.incarnation();
        this.config = new ReplicaServer.Config(listen, node, incarnation, stallLimit, admission);
        this.driver = driver;
        this.floors = floors;
        this.known = known;
        this.peers = peers;
        this.reports = new ReportWriter<>(reports, ReplicaReport::guest, RoutineReports::subjectOf, "replica-reports");
        this.policies = new GuestPolicies(known);
        this.kept = new KeptSnapshots(known, clock);
        Retention retention = new Retention(driver, policies, kept);
        MirrorNode here = new MirrorNode(owner.node(), 
                driver, () -> guard.runFolder(), peers, known, this.reports::file, report -> reports.carries(report),
                new LogSilence(guard), clock);
        this.mirrors = new Mirrors(here, mirrorProcess);
        this.runs = new OwnedRuns(owner, here, guard, sender, mirrors, retention, placeholders);
        this.replicas = new ReceivedReplicas(owner, driver, mirrors, retention, queues, this.reports::file);
        this.orders = new VolumeOrders(
                node, incarnation, () -> guard.list(), driver, floors,
                epoch -> (volume, within) -> receives.killAll(volume, within) && mirrors.endBefore(volume, epoch, within), known);
        this.branches = new FoundBranches(owner, driver, this.reports::file);
        this.consumer = consumer;
        this.reader = new TopicReader(consumer, decoder);
        this.others = others;
        this.loop = new ReadingLoop("replica-commands", consumer, POLL, this::read);
    }

    /** Reads the orders that are there already. The starts before them say how much is kept of what others run. */
    private void readBacklog(Map<String, Long> from) {
        List<TopicPartition> topics = List.of(ORDERS, STARTS);
        consumer.assign(topics);
        Map<TopicPartition, Long> ends = consumer.endOffsets(topics);
        long recent = Math.max(consumer.beginningOffsets(topics).get(STARTS), ends.get(STARTS) - STARTS_READ);
        consumer.seek(ORDERS, from.get(ORDERS.topic()));
        consumer.seek(STARTS, Math.min(from.get(STARTS.topic()), recent));
        int emptyPolls = 0;
        while (topics.stream().anyMatch(topic -> consumer.position(topic) < ends.get(topic))) {
            List<Received> read = poll();
            read.forEach(received -> take(received, backlog::add));
            if (read.isEmpty() && ++emptyPolls > MOST_EMPTY_POLLS) {
                return;
            }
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
        readBacklog(from);
        server = ReplicaServer.start(config, driver, floors, receives, mirrors, replicas::hear);
        mirrors.begin();
        backlog.takeOpen().forEach(open -> carryOut(open.order(), open.offset()));
        loop.begin();
        Thread.ofVirtual().name("found-branches").start(branches::tellAll);
    }

    /** To be called before it begins. */
    public void keepOrdersIn(KeptOrders store) {
        keptOrders = store;
    }

    private void read() {
        policies.setPeers(others.get());
        runs.followSpecifications();
        backlog.takeAwaited(known).forEach(now -> inTurn(now, () -> runs.replicateNow(now)));
        poll().forEach(received -> take(received, this::carryOut));
    }

    private List<Received> poll() {
        return reader.pollKept(POLL, keptOrders);
    }

    /** @param own takes an order for this incarnation, with its offset */
    private void take(Received received, ObjLongConsumer<GuestOrder> own) {
        if (received instanceof Received.Message message && message.body() instanceof GuestOrder order) {
            switch (order) {
                case StartGuest start -> policies.hear(start);
                case ReplicateNow now -> kept.hear(now);
                default -> { }
            }
            if (order.node().equals(node) && order.incarnation().equals(incarnation)) {
                own.accept(order, message.origin().offset());
            }
        }
    }

    private void carryOut(GuestOrder order, long offset) {
        switch (order) {
            case StartGuest start -> {
                runs.hear(start);
                queues.add(runs.volumeOf(start), () -> runs.own(start));
            }
            case PromoteReplica promote -> inTurn(promote, () -> reports.file(orders.promote(promote)));
            case SetAside aside -> inTurn(aside, () -> setAside(aside, null));
            case ReplicateFinal last -> inTurn(last, () -> runs.replicateFinal(last));
            case ReplicateNow now -> inTurn(now, () -> runs.replicateNow(now));
            case HoldReplication hold -> {
                runs.hear(hold);
                inTurn(hold, () -> runs.hold(hold));
            }
            case DeleteVolume delete -> {
                runs.hear(delete);
                inTurn(delete, () -> delete(delete, null));
            }
            case DropAside drop -> inTurn(drop, () -> reports.file(orders.dropAside(drop, offset)));
            default -> { }
        }
    }

    /** Tried until it is done or this is closed; a failure is reported when it is news. */
    private void delete(DeleteVolume order, String lastFailure) {
        runs.endBefore(order);
        ReplicaReport.DeletionReport report = orders.delete(order);
        if (report.failure() == null || !report.failure().equals(lastFailure)) {
            reports.file(report);
        }
        if (report.failure() != null) {
            queues.addLater(order.storageName(), () -> delete(order, report.failure()));
        }
    }

    /** The log asks once, and no machine migrates here before it is done. So it is tried for as long as the log waits for it. */
    private void setAside(SetAside order, ReplicaReport last) {
        if (order.surplus() > 0) {
            // Without the state, the volume would be kept as a branch.
            StateWait.await(peers);
        }
        ReplicaReport report = orders.setAside(order);
        if (!report.equals(last)) {
            reports.file(report);
        }
        if (report instanceof ReplicaReport.SetAsideFailed) {
            queues.addLater(order.storageName(), () -> repeatIfAwaited(order, report));
        }
    }

    private void repeatIfAwaited(SetAside order, ReplicaReport last) {
        StateWait.await(peers);
        known.apply(order.guest())
                .filter(guest -> (incarnation + "/" + order.epoch()).equals(guest.asideAsked().get(node)))
                .ifPresent(_ -> setAside(order, last));
    }

    private void inTurn(GuestOrder order, Runnable work) {
        LOG.info("{}", order.summary());
        queues.add(runs.volumeOf(order), () -> {
            try {
                work.run();
            } catch (RuntimeException failed) {
                LOG.error("command failed: {}", order.summary(), failed);
            }
        });
    }

    GuestPolicies policies() {
        return policies;
    }

    /** Serves a connection that arrived at another address of this node. Only after {@link #begin}. */
    public void take(Connection connection) throws IOException {
        server.take(connection);
    }

    /** The node stops in order: returns once the machines that are mirrored here do without it. */
    public void leave() {
        try {
            mirrors.leave();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** The process ends in order while its guests run on: returns once no machine's writes depend on it. */
    public void leaveForRestart() {
        try {
            mirrors.leaveForRestart();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** How the copies of each guest that runs here stand, in the order of their names. */
    public List<CopyStatus> copies() {
        return runs.copies();
    }

    @Override
    public void close() {
        loop.close();
        mirrors.close();
        closeServer();
        runs.close();
        queues.close();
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
