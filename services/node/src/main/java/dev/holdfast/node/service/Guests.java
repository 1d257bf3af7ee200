package dev.holdfast.node.service;

import dev.holdfast.alerts.AlertOrders;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.agent.RunningGuests;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.Plans;
import dev.holdfast.fencing.FenceService;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.node.agent.Follower;
import dev.holdfast.recovery.ReadinessWatch;
import dev.holdfast.recovery.RecoveryService;
import dev.holdfast.recovery.action.IsoOrders;
import dev.holdfast.recovery.action.IsoStore;
import dev.holdfast.recovery.action.ViewerPort;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.recovery.host.HostPower;
import dev.holdfast.recovery.host.HostService;
import dev.holdfast.schemas.TopicCatalogue;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;

/** Makes recovery for each incarnation of this node. */
@Singleton
record Guests(
        AgentFacts facts,
        NodeConfig config,
        NodeFolder folder,
        Storage storage,
        KafkaClients clients,
        RecordDecoder decoder,
        NodeBeans.Encoders encoders,
        DecisionWatch log,
        AlertOrders alerts,
        FenceService fencing,
        ReadinessChecks readiness,
        IsoDecisions isoDecisions,
        HostPower power)
        implements Follower.Service {

    private static final Duration REPORTS_END_WITHIN = Duration.ofSeconds(1);
    /** Often enough for the shortest watchdog of any settings: the guard expects it within three of them. */
    private static final Duration CHECK_IN = TimingRule.SHORTEST_WD;

    Guests {
        clients = clients.of(ServiceName.RECOVERY);
    }

    @Override
    public Follower.Work begin(PresentIncarnation present, GuardClient guard) throws IOException {
        Incarnation incarnation = present.incarnation();
        Map<String, Long> alive = alive(guard, incarnation);
        // One that ended may have named a guest that it did not come to start.
        tell(guard, incarnation, alive);
        RunningGuests running = new RunningGuests(alive, all -> tell(guard, incarnation, all));
        NodeFacts node = new NodeFacts(
                facts.node(), incarnation, facts.machine(), storage.volumes(), facts.run(), facts.machineId(),
                facts.logs(),
                start -> facts.placeholders(start, storage.live(start.spec().storageName())),
                log::guest,
                () -> log.nodes().values(),
                () -> guard.isArmed(incarnation));
        OrderFiles kept = OrderFiles.of(facts, ServiceName.RECOVERY, incarnation, encoder(), decoder);
        Producer<byte[], byte[]> reports = clients.reports("reports");
        WitnessClock clock = WitnessClock.startingAt(present.clockOrigin(), SystemClock.INSTANCE);
        ViewerPort viewers = new ViewerPort(new InetSocketAddress(config.address(), Ports.VIEWERS), this::accessVersion);
        RecoveryService service = new RecoveryService(
                node, guard, clients.reader("guest-commands"), decoder,
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, reports, encoder()), running, clock::now, CHECK_IN, viewers);
        service.keepOrdersIn(kept);
        service.begin(present.orders().get(TopicCatalogue.GUEST_COMMANDS.name()));
        service.awaitVolumes(() -> log.guests().values());
        // Alerts are sent by this service because no other may write that topic.
        TopicWriter<AlertReport> alertReports = new TopicWriter<>(TopicCatalogue.FENCE_REPORTS, reports, encoder());
        alerts.begin(incarnation, report -> alertReports.send(report.node(), report));
        fencing.begin(new NodeFenceHost(config, folder, log, incarnation, clock, guard, reports, encoder()));
        ReadinessWatch watch = ReadinessWatch.begin(
                node, () -> log.guests().values(), guard, new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, reports, encoder()), clock::now);
        readiness.wakeFromNow(watch);
        service.keepUpToDate(watch);
        TopicWriter<IsoReport> isoReports = new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, reports, encoder());
        IsoOrders isos = new IsoOrders(
                facts.node(), incarnation, new IsoStore(folder.root().resolveSibling(IsoImage.FOLDER), facts.node()), viewers,
                report -> isoReports.send(report.node(), report));
        isoDecisions.handTo(isos);
        HostService host = new HostService(node, folder, power, () -> log.cluster().map(ClusterView::plans).orElse(Plans.NONE),
                () -> log.guests().values(), log::updates, isos::images, guard,
                new TopicWriter<>(TopicCatalogue.GUEST_REPORTS, reports, encoder()));
        return new Running(service, watch, host, isos, alerts, fencing, reports);
    }

    private RecordEncoder encoder() {
        return encoders.byService().apply("recovery");
    }

    /** None, unless another process of this service ended while the incarnation lasts. */
    private static Map<String, Long> alive(GuardClient guard, Incarnation incarnation) throws IOException {
        return switch (guard.list()) {
            case Answer.Given<List<GuestView>> given -> given.value().stream()
                    .filter(view -> view.incarnation().equals(incarnation))
                    .collect(Collectors.toMap(GuestView::guest, GuestView::epoch));
            case Answer.Refused<List<GuestView>> refused ->
                throw new IOException("cannot get the running guests from the guard: " + refused.detail());
        };
    }

    /**
     * Returns once every beat names exactly these. No answer is neither yes nor no, and a beat that names too much or too
     * little puts the log in doubt, so it is said again; every other refusal means that there are no more beats.
     */
    private static void tell(GuardClient guard, Incarnation incarnation, Map<String, Long> all) {
        Answer<Reply.Done> answer = guard.mayRun(incarnation, all);
        while (answer.refusal().filter(Refusal.NO_ANSWER::equals).isPresent() && !Thread.currentThread().isInterrupted()) {
            answer = guard.mayRun(incarnation, all);
        }
    }

    private record Running(
            RecoveryService service, ReadinessWatch watch, HostService host, IsoOrders isos, AlertOrders alerts, FenceService fencing,
            Producer<byte[], byte[]> reports)
            implements Follower.Work {

        @Override
        public void guestExited(Reply.GuestExited news) {
            service.guestExited(news);
        }

        @Override
        public boolean nodeStops(String why) throws InterruptedException {
            service.stopAll(why);
            return true;
        }

        @Override
        public void close() {
            // Before the producer that it writes with.
            watch.close();
            host.close();
            isos.close();
            fencing.end();
            alerts.end();
            service.close();
            reports.close(REPORTS_END_WITHIN);
        }
    }

    /** A list that cannot be read ends the viewers, as a change does. */
    private long accessVersion() {
        try {
            return config.cluster().secure() ? folder.secrets().accessList().version() : 0;
        } catch (IOException unreadable) {
            return -1;
        }
    }
}
