package dev.holdfast.recovery;

import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.Received;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.messaging.KeptOrders;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.action.GuestActions;
import dev.holdfast.recovery.action.ViewerPort;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the orders addressed to one incarnation of this node and reports what became of them. Owns the
 * consumer; the guard's client belongs to the caller, which also hands on the guard's news.
 *
 * <p>Orders to an incarnation are written only after its first beat was read, so it is enough to read
 * {@code guest.commands} from the end it had before that beat. A process that takes the place of one that ended reads them
 * all once more, and goes on with the guests that run.
 */
public final class RecoveryService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryService.class);
    private static final TopicPartition COMMANDS = new TopicPartition(TopicCatalogue.GUEST_COMMANDS.name(), 0);

    /** What the end of all guests may take beyond the longest stop grace among them: SIGKILL, its proof, the reports. */
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(30);

    private static final Duration LOOK = Duration.ofMillis(50);
    private static final long SAMPLE_SECONDS = 20;

    private final NodeFacts node;
    private final NodeFacts facts;
    private final GuardClient guard;
    private final Consumer<byte[], byte[]> consumer;
    private final TopicReader reader;
    private KeptOrders keptOrders = KeptOrders.NONE;
    private final TopicWriter<GuestReport> topic;
    private final ReportWriter<GuestReport> reports;
    private final ReturnWatch returns;
    private final RunningGuests running;
    private final FloorFile floors;
    private final Supplier<Duration> clock;
    private final Duration checkIn;
    private final ViewerPort viewers;
    private final GuestActions actions;
    private final Map<String, GuestWorker> workers = new ConcurrentHashMap<>();
    /** Of each guest by its last start. */
    private final Map<String, Duration> graces = new ConcurrentHashMap<>();
    private final OrderRefusals refusals = new OrderRefusals();
    private volatile boolean stopping;
    private volatile ReadinessWatch readiness;
    private final ReadingLoop loop;
    /** Apart from the loop, which must never wait for a disk. */
    private final ExecutorService claims = Executors.newSingleThreadExecutor(Thread.ofVirtual().name("actions").factory());
    /** Not the thread of the loop: while a disk hangs the guard must go on hearing from that one. */
    private final ScheduledExecutorService sampling =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("usage").daemon().factory());

    /**
     * @param clock the node's witness clock, for the reports
     * @param checkIn how often to tell the guard that orders can be carried out; well below three watchdog times
     */
    public RecoveryService(
            NodeFacts node,
            GuardClient guard,
            Consumer<byte[], byte[]> consumer,
            RecordDecoder decoder,
            TopicWriter<GuestReport> reports,
            RunningGuests running,
            Supplier<Duration> clock,
            Duration checkIn,
            ViewerPort viewers) {
        this.viewers = viewers;
        this.actions = new GuestActions(node, viewers);
        this.node = node;
        this.facts = node.onlyWhile(() -> !stopping);
        this.guard = guard;
        this.consumer = consumer;
        this.reader = new TopicReader(consumer, decoder);
        this.topic = reports;
        this.reports = new ReportWriter<>(reports, GuestReport::guest, RecoveryService::subjectOf, "guest-reports");
        this.returns = new ReturnWatch(node, guest -> worker(guest).onVolumeReturned());
        this.running = running;
        this.floors = new FloorFile(node.machine());
        this.clock = clock;
        this.checkIn = checkIn;
        this.loop = new ReadingLoop("guest-commands", consumer, checkIn, this::read);
    }

    /**
     * Begins to carry out orders.
     *
     * @param from offset on {@code guest.commands} that it had before the incarnation's first beat; if that is deleted by now,
     *     orders are read from the oldest that is kept
     */
    public void begin(long from) {
        consumer.assign(List.of(COMMANDS));
        consumer.seek(COMMANDS, from);
        loop.begin();
        sampling.scheduleWithFixedDelay(() -> actions.sampleUsage(guard), SAMPLE_SECONDS, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    /** Begins to look for volumes that are back, of these guests as the log shows them by now. */
    public void awaitVolumes(Supplier<Collection<GuestState>> guests) {
        returns.begin(guests);
    }

    /** To be called before it begins. */
    public void keepOrdersIn(KeptOrders store) {
        keptOrders = store;
    }

    private void read() {
        if (!refusals.lasts(clock.get())) {
            guard.checkIn(node.incarnation());
        }
        try {
            reader.pollKept(checkIn, keptOrders).forEach(this::take);
        } catch (OffsetOutOfRangeException | AuthorizationException | AuthenticationException refused) {
            refusals.refused(new ProcessTable.OfGuard(guard).isOnPromises(), clock.get());
            throw refused;
        }
    }

    private void take(Received received) {
        switch (received) {
            case Received.Message message -> {
                boolean mine = message.body() instanceof GuestOrder order && order.node().equals(node.node())
                        && order.incarnation().equals(node.incarnation());
                if (mine && message.body() instanceof GuestEvent.PerformAction action) {
                    claims.execute(() -> begin(action, message.origin().offset()));
                } else if (mine) {
                    carryOut((GuestOrder) message.body());
                }
            }
            case Received.Removal removal -> { }
            case Received.Undecodable undecodable ->
                LOG.warn("{} is not a command and is ignored: {}", undecodable.origin(), undecodable.sentence());
        }
    }

    private void carryOut(GuestOrder order) {
        LOG.info("{}", order.summary());
        GuestWorker worker = worker(order.guest());
        switch (order) {
            case StartGuest start -> {
                graces.put(start.guest(), start.spec().stopGrace());
                actions.hear(start);
                worker.onStart(start);
            }
            case StopGuest stop -> worker.onStop(stop);
            default -> LOG.warn("ignored a command that is not for recovery: {}", order.summary());
        }
    }

    private void begin(GuestEvent.PerformAction order, long offset) {
        try {
            if (actions.claim(offset)) {
                LOG.info("{}", order.summary());
                Thread.ofPlatform().name("action-" + order.guest()).daemon().start(() -> perform(order));
            }
        } catch (IOException failed) {
            report(order, false, "nothing was done: " + failed.getMessage());
        }
    }

    /** That watch reports before a change of drives is answered. */
    public void keepUpToDate(ReadinessWatch watch) {
        readiness = watch;
    }

    private void perform(GuestEvent.PerformAction order) {
        try {
            String answer = actions.perform(order);
            ReadinessWatch watch = readiness;
            if (watch != null && order.action() == GuestAction.DRIVES) {
                // Until now its drives differed from its file. A live migration may be asked for right after the answer.
                watch.reportNow();
            }
            report(order, true, answer);
        } catch (IOException | RuntimeException failed) {
            report(order, false, order.guest() + " on " + order.node() + ": " + failed.getMessage());
        }
    }

    private void report(GuestEvent.PerformAction order, boolean done, String detail) {
        reports.file(new GuestReport.ActionPerformed(
                order.guest(), order.epoch(), order.node(), order.incarnation(), clock.get(), order.command(), done, detail));
    }

    private GuestWorker worker(String guest) {
        return workers.computeIfAbsent(
                guest, name -> new GuestWorker(name, facts, guard, floors, running, this::file, clock));
    }

    /** Checks and probes go on while the log is away, and only the newest report of each kind is still true. */
    static Optional<?> subjectOf(GuestReport report) {
        return switch (report) {
            case GuestReport.VolumeChecked _, GuestReport.CardsChecked _, GuestReport.GuestHealth _, GuestReport.GuestAlive _ ->
                Optional.of(List.of(report.getClass(), report.guest()));
            default -> Optional.empty();
        };
    }

    private void file(GuestReport report) {
        boolean isRepeated = report instanceof GuestReport.VolumeChecked || report instanceof GuestReport.CardsChecked;
        if (!isRepeated || topic.carries(report)) {
            reports.file(report);
        }
    }

    /** News of the guard: nothing of the guest is left. */
    public void guestExited(Reply.GuestExited news) {
        boolean mine = news.incarnation().equals(node.incarnation()) && !news.asked();
        if (mine) {
            worker(news.guest()).onExit(news.epoch(), news.exit());
        }
    }

    /**
     * The node is stopped in an orderly way: refuses every further start, stops what runs, and returns once all of it
     * is dead and on the log. It waits as long as the specifications of what runs give it to stop; what is left then dies
     * with the guard.
     */
    public void stopAll(String why) throws InterruptedException {
        stopping = true;
        workers.values().forEach(worker -> worker.onNodeStopping(why));
        Duration longest = running.now().keySet().stream()
                .map(guest -> graces.getOrDefault(guest, GuestSpec.DEFAULT_STOP_GRACE))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        long deadline = System.nanoTime() + longest.plus(BEYOND_GRACE).toNanos();
        while (!(running.now().isEmpty() && reports.isDone()) && System.nanoTime() < deadline) {
            Thread.sleep(LOOK);
        }
    }

    @Override
    public void close() {
        loop.close();
        returns.close();
        sampling.shutdownNow();
        claims.shutdownNow();
        viewers.close();
        // First: what an interrupted worker reports says nothing of its guest.
        reports.close();
        workers.values().forEach(GuestWorker::close);
    }
}
