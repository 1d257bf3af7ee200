package dev.holdfast.recovery.host;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Plans;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.lookup.Poller;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.facts.NodeFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports on this host whenever something has changed, and follows planned work, for one incarnation and in a thread of its own. */
public final class HostService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostService.class);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(3);
    private static final Duration AGENT_POLL_INTERVAL = Duration.ofSeconds(30);
    private static final Duration ISO_POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int RETRY_TURNS = 5;
    private static final int MEASURE_TURNS = 60;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(5);

    private final NodeFacts node;
    private final HostPower power;
    private final Supplier<Plans> plans;
    private final LongSupplier updates;
    private final RebootCheck rebootCheck;
    private final GuardClient guard;
    private final TopicWriter<HostReport> topic;
    private final HostOrders orders;
    private final ClockDoubt clockDoubt;
    private final UsageMeter meter = new UsageMeter();
    private final Usage capacity = new Usage(
            1000L * Runtime.getRuntime().availableProcessors(), NodeMemory.now().total());
    private final Poller<Map<String, List<String>>> addresses;
    private final Poller<List<IsoImage>> isos;
    private final Thread thread;
    private Map<String, Usage> usage = Map.of();
    private long measuredAt;
    private HostReport lastAcknowledged;
    private long firstTurnToReport;

    /**
     * @param plans as the log shows them by now
     * @param guests as the log shows them by now
     * @param updates how many updates of the cluster's state were read here; each report causes one
     */
    public HostService(
            NodeFacts node,
            NodeFolder folder,
            HostPower power,
            Supplier<Plans> plans,
            Supplier<Collection<GuestState>> guests,
            LongSupplier updates,
            Supplier<List<IsoImage>> isos,
            GuardClient guard,
            TopicWriter<HostReport> topic) {
        this.node = node;
        this.power = power;
        this.plans = plans;
        this.updates = updates;
        this.rebootCheck = new RebootCheck(node.node());
        this.guard = guard;
        this.topic = topic;
        this.orders = new HostOrders(node.node(), node.incarnation(), folder);
        this.clockDoubt = new ClockDoubt(folder.secrets());
        this.addresses = new Poller<>(
                "addresses", AGENT_POLL_INTERVAL, Map.of(), before -> MachineAddresses.of(guests.get(), node, before));
        this.isos = new Poller<>("isos", ISO_POLL_INTERVAL, List.of(), _ -> isos.get());
        this.thread = Thread.ofPlatform().name("host").daemon().start(this::run);
    }

    private void run() {
        try {
            while (power.newest() == null || !isIncarnationOnLog()) {
                Thread.sleep(TURN);
            }
            for (long turn = 0; ; turn++) {
                turn(turn);
                long asleepAt = System.nanoTime();
                Thread.sleep(TURN);
                boolean hasStoodStill = System.nanoTime() - asleepAt > LONGEST_SLEEP.toNanos();
                if (hasStoodStill) {
                    orders.lookAnew();
                    rebootCheck.forget();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** A report counts only once the log shows this incarnation. */
    private boolean isIncarnationOnLog() {
        return node.nodes().get().stream()
                .anyMatch(each -> each.name().equals(node.node()) && each.isActing(node.incarnation()));
    }

    private void turn(long turn) throws InterruptedException {
        try {
            HostPower.Reading read = power.newest();
            // First, so that plans and nodes are no older than the count.
            long updatesRead = updates.getAsLong();
            orders.look(
                    plans.get(), read.allowed(), rebootCheck.look(node.nodes().get(), updatesRead));
            if (turn % MEASURE_TURNS == 0 && guard.list() instanceof Answer.Given<List<GuestView>> running) {
                usage = meter.measure(running.value(), Duration.ofNanos(System.nanoTime() - measuredAt));
                measuredAt = System.nanoTime();
                OutOfMemoryOrder.apply(running.value(), node.known());
            }
            report(turn, read);
        } catch (ExecutionException | TimeoutException | RuntimeException notNow) {
            rebootCheck.forget();
            LOG.debug("The report on this host is not written yet: {}", notNow.toString());
        }
    }

    private HostFacts facts(HostPower.Reading read, HostOrders.Outcome outcome) {
        String powerOffFailure = outcome.isFailedPowerOff() ? outcome.failure() : power.failure();
        String problem = Optional.ofNullable(read.mistake())
                .or(() -> Optional.ofNullable(read.ups().problem()))
                .or(() -> clockDoubt.at(Instant.now()))
                .orElse(null);
        return new HostFacts(
                capacity,
                read.allowed().poweroff() != null && !outcome.isFailedPowerOff(),
                read.allowed().reboot() != null,
                read.allowed().run(),
                read.ups().status(),
                powerOffFailure != null ? "the host did not go off: " + powerOffFailure : problem,
                read.ups().isCharging(),
                isos.newest());
    }

    private void report(long turn, HostPower.Reading read)
            throws ExecutionException, InterruptedException, TimeoutException {
        HostOrders.Outcome outcome = orders.outcome();
        HostReport whole = new HostReport(
                node.node(),
                node.incarnation(),
                facts(read, outcome),
                read.ups().runtime(),
                usage,
                outcome.order(),
                outcome.failure(),
                addresses.newest());
        // Under the schemas of 0.3, the UPS and the orders must still be reported.
        HostReport report = topic.carries(whole) ? whole : whole.asOfRelease3();
        if (!topic.carries(report)) {
            // The decision maker may learn of a new schema later than this process, and would refuse the report.
            firstTurnToReport = turn + RETRY_TURNS;
        } else if (turn >= firstTurnToReport && isDue(report, turn, read)) {
            send(report);
        }
    }

    private boolean isDue(HostReport report, long turn, HostPower.Reading read) {
        boolean hasChanged = !report.equals(lastAcknowledged);
        // The update that follows each report shows the host that the log still works.
        boolean probesLog = orders.awaitsReboot() || (read.isLow() && turn % RETRY_TURNS == 0);
        return hasChanged || probesLog || (turn % MEASURE_TURNS == 0 && !isReportOnLog());
    }

    private void send(HostReport report) throws ExecutionException, InterruptedException, TimeoutException {
        // A report that is not acknowledged may still arrive, so after a failure nobody knows which one the log has.
        lastAcknowledged = null;
        long updatesBefore = updates.getAsLong();
        topic.send(node.node(), report).get(SEND_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        lastAcknowledged = report;
        rebootCheck.acknowledged(updatesBefore);
    }

    private boolean isReportOnLog() {
        HostState known = plans.get().hosts().get(node.node());
        return known != null && known.boot() == node.incarnation().boot();
    }

    @Override
    public void close() {
        addresses.close();
        isos.close();
        thread.interrupt();
    }
}
