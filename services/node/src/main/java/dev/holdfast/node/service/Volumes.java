package dev.holdfast.node.service;

import dev.holdfast.node.disk.ReturnOrder;

import dev.holdfast.backup.work.NodeWork;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.node.agent.Follower;
import dev.holdfast.node.backup.BackupOrders;
import dev.holdfast.node.disk.OlderVolumes;
import dev.holdfast.replication.CopyStatus;
import dev.holdfast.replication.Owner;
import dev.holdfast.replication.ReplicationService;
import dev.holdfast.replication.RoutedSender;
import dev.holdfast.replication.RunAncestors;
import dev.holdfast.replication.Scrubber;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.mirror.Peers;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.storage.promotion.ReplicaFloors;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Producer;

/** Makes replication and backups for each incarnation of this node over the one volume driver of its folder. */
@Singleton
public final class Volumes implements Follower.Service {

    private static final Duration REPORTS_END_WITHIN = Duration.ofSeconds(1);

    private final AgentFacts facts;
    private final Routes routes;
    private final ReplicationNetwork network;
    private final Bandwidth bandwidth;
    private final Storage storage;
    private final ReplicaFloors floors;
    private final KafkaClients clients;
    private final RecordDecoder decoder;
    private final NodeBeans.Encoders encoders;
    private final DecisionWatch log;
    private final BackupOrders backups;
    private volatile Running present;

    Volumes(
            AgentFacts facts,
            NodeConfig config,
            NodeFolder folder,
            Storage storage,
            Routes routes,
            KafkaClients clients,
            RecordDecoder decoder,
            NodeBeans.Encoders encoders,
            DecisionWatch log)
            throws IOException {
        this.facts = facts;
        this.routes = routes;
        this.bandwidth = routes.bandwidth();
        this.storage = storage;
        FileTree.discard(folder.memories());
        this.floors = ReplicaFloors.open(folder.machine().resolve("replica-floors"));
        this.clients = clients.of(ServiceName.REPLICATION);
        this.decoder = decoder;
        this.encoders = encoders;
        this.log = log;
        this.backups = BackupOrders.start(
                config.node(), log, new NodeWork(config, folder, facts, storage.driver(), log, this::isStopping));
        this.network = new ReplicationNetwork(config, folder, this::take);
    }

    @Override
    public Follower.Work begin(PresentIncarnation present, GuardClient guard) throws IOException {
        MirrorProcess mirrorProcess = new MirrorProcess(new MirrorLaunch(
                facts.run(), present.incarnation(), routes.certificate(), process -> endWithGuests(guard, process)));
        new ReturnOrder(facts.machine()).carryOut(facts.node(), storage.driver(), floors, log::state);
        OlderVolumes.setAside(facts.machine(), storage.driver());
        Incarnation incarnation = present.incarnation();
        Producer<byte[], byte[]> reports = clients.reports("replica-reports");
        Owner owner = new Owner(facts.node(), incarnation);
        RoutedSender sender = new RoutedSender(
                facts.node(), incarnation, storage.driver(),
                new RunAncestors(storage.driver(), facts.machine().resolve("ancestors"), log::guest), this::routeTo,
                routes.connectLimit(), routes.stallLimit(), bandwidth, this::incarnation);
        TopicWriter<ReplicaReport> writer = new TopicWriter<>(
                TopicCatalogue.REPLICA_REPORTS, reports, encoders.byService().apply("replication"));
        Admission admission = Admission.byLog(routes.tls(), () -> log.cluster().map(ClusterView::epochs).orElse(0L), log::guest);
        ReplicationService service = new ReplicationService(
                owner, routes.listen(), admission, routes.stallLimit(), guard, storage.driver(), floors, sender,
                new Peers(() -> log.nodes().values(), () -> log.guests().values(), this::routeTo,
                        node -> routes.mirrorRouteTo(node, preferredAddress(node)), routes.connectLimit(), bandwidth.bytesPerSecond()),
                mirrorProcess, this::others, writer,
                WitnessClock.startingAt(present.clockOrigin(), SystemClock.INSTANCE)::now,
                start -> facts.placeholders(start, storage.live(start.spec().storageName())),
                log::guest,
                clients.reader("replica-commands"), decoder);
        Scrubber scrubber = new Scrubber(
                owner, storage.driver(), () -> log.guests().values(),
                () -> copies().stream().anyMatch(copy -> copy.underWay().isPresent()), writer);
        Running running = new Running(service, scrubber, backups, reports, new AtomicBoolean());
        try {
            service.keepOrdersIn(
                    OrderFiles.of(facts, ServiceName.REPLICATION, incarnation, encoders.byService().apply("replication"), decoder));
            service.begin(present.orders());
        } catch (IOException | RuntimeException failed) {
            running.close();
            throw failed;
        }
        this.present = running;
        scrubber.begin();
        TopicWriter<BackupReport> backupReports =
                new TopicWriter<>(TopicCatalogue.REPLICA_REPORTS, reports, encoders.byService().apply("replication"));
        backups.begin(incarnation, report -> backupReports.send(report.guest(), report));
        return running;
    }

    /** See {@link ReplicationService#leave}. */
    void leave() {
        Optional.ofNullable(present).ifPresent(running -> running.service().leave());
    }

    /** See {@link ReplicationService#leaveForRestart}. */
    void leaveForRestart() {
        Optional.ofNullable(present).ifPresent(running -> running.service().leaveForRestart());
    }

    @PreDestroy
    void close() {
        network.close();
        backups.close();
    }

    private static void endWithGuests(GuardClient guard, ProcessIdentity process) throws IOException {
        if (guard.addHelper(process) instanceof Answer.Refused<?> refused) {
            throw new IOException("the guard does not take the mirror process: " + refused.detail());
        }
    }

    private Route routeTo(String node) {
        return routes.to(node, preferredAddress(node));
    }

    private Optional<String> preferredAddress(String node) {
        List<HostInterface> cards = Optional.ofNullable(log.nodes().get(node)).map(NodeState::interfaces).orElse(List.of());
        return routes.addressOf(node).flatMap(usual -> network.addressOf(usual, cards));
    }

    private void take(Connection connection) throws IOException {
        Optional.ofNullable(present).orElseThrow(() -> new IOException("replication has not begun")).service().take(connection);
    }

    /** That of another node, as was decided last. */
    private Optional<Incarnation> incarnation(String node) {
        return Optional.ofNullable(log.nodes().get(node)).map(NodeState::incarnation);
    }

    /** Those of the settings in force; they are known to the routes before anybody is sent there. */
    private List<String> others() {
        Optional<ClusterSettings> settings = log.cluster().map(ClusterView::settings);
        settings.ifPresent(routes::know);
        return settings.map(ClusterSettings::nodesForGuests).orElse(List.of()).stream()
                .filter(other -> !other.equals(facts.node()))
                .toList();
    }

    /** How the copies of the guests that run on this node stand. */
    public List<CopyStatus> copies() {
        Running running = present;
        return running == null ? List.of() : running.service().copies();
    }

    private boolean isStopping() {
        Running running = present;
        return running != null && running.stopping().get();
    }

    private record Running(
            ReplicationService service, Scrubber scrubber, BackupOrders backups, Producer<byte[], byte[]> reports,
            AtomicBoolean stopping)
            implements Follower.Work {

        @Override
        public boolean nodeStops(String why) {
            stopping.set(true);
            return false;
        }

        @Override
        public void close() {
            scrubber.close();
            if (stopping.get()) {
                service.leave();
            }
            backups.end();
            service.close();
            reports.close(REPORTS_END_WITHIN);
        }
    }
}
