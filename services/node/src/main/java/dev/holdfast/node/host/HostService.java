package dev.holdfast.node.host;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.plan.Plans;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.node.process.Poller;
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

/** Reports on this host whenever there is news, and follows planned work, for one incarnation and in a thread of its own. */
public final class HostService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostService.class);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Duration STOOD_STILL = Duration.ofSeconds(3);
    private static final Duration ASKS_AGENTS_EVERY = Duration.ofSeconds(30);
    private static final Duration LISTS_ISOS_EVERY = Duration.ofSeconds(2);
    private static final int REPEATS_EVERY = 5;
    private static final int MEASURES_EVERY = 60;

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
    private HostReport filed;
    private long reportsFrom;

    /**
     * @param plans as the log shows them by now
     * @param guests the same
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
                "addresses", ASKS_AGENTS_EVERY, Map.of(), before -> MachineAddresses.of(guests.get(), node, before));
        this.isos = new Poller<>("isos", LISTS_ISOS_EVERY, List.of(), _ -> isos.get());
        this.thread = Thread.ofPlatform().name("host").daemon().start(this::run);
    }

    private void run() {
        try {
            // Once the log shows this incarnation, a report counts.
            while (power.newest() == null
                    || node.nodes().get().stream()
                            .noneMatch(each -> each.name().equals(node.node()) && each.isActing(node.incarnation()))) {
                Thread.sleep(TURN);
            }
            for (long turn = 0; ; turn++) {
                turn(turn);
                long asleepAt = System.nanoTime();
                Thread.sleep(TURN);
                if (System.nanoTime() - asleepAt > STOOD_STILL.toNanos()) {
                    orders.lookAnew();
                    rebootCheck.forget();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void turn(long turn) throws InterruptedException {
        try {
            HostPower.Reading read = power.newest();
            orders.look(
                    plans.get(), read.allowed(), rebootCheck.look(node.nodes().get(), updates.getAsLong()));
            if (turn % MEASURES_EVERY == 0 && guard.list() instanceof Answer.Given<List<GuestView>> running) {
                usage = meter.measure(running.value(), Duration.ofNanos(System.nanoTime() - measuredAt));
                measuredAt = System.nanoTime();
                OutOfMemoryOrder.apply(running.value(), node.known());
            }
            report(turn, read);
        } catch (ExecutionException | TimeoutException | RuntimeException notNow) {
            LOG.debug("The report on this host is not written yet: {}", notNow.toString());
        }
    }

    private HostFacts facts(HostPower.Reading read, HostOrders.Outcome outcome) {
        String stayedOn = outcome.isFailedPowerOff() ? outcome.failure() : power.failure();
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
                stayedOn != null ? "the host did not go off: " + stayedOn : problem,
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
        // By what follows a report, the host knows that the log still works.
        boolean asksLog = orders.awaitsReboot() || read.isLow() && turn % REPEATS_EVERY == 0;
        if (!topic.carries(report)) {
            // The decision maker may learn of a new schema later than this process, and would refuse the report.
            reportsFrom = turn + REPEATS_EVERY;
        } else if (turn >= reportsFrom
                && (!report.equals(filed) || asksLog || turn % MEASURES_EVERY == 0 && !isOnLog())) {
            // One that is not acknowledged may still arrive.
            filed = null;
            long updatesBefore = updates.getAsLong();
            topic.send(node.node(), report).get(REPEATS_EVERY, TimeUnit.SECONDS);
            filed = report;
            rebootCheck.acknowledged(updatesBefore);
        }
    }

    private boolean isOnLog() {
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
