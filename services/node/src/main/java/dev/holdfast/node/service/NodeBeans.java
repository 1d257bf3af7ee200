package dev.holdfast.node.service;

import dev.holdfast.cluster.config.Addresses;

import dev.holdfast.cluster.takeover.SavedState;

import dev.holdfast.alerts.AlertOrders;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.release.VersionFile;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.fencing.FenceService;
import dev.holdfast.fencing.agent.AgentDevices;
import dev.holdfast.fencing.agent.AgentFinder;
import dev.holdfast.fencing.agent.FenceAgentCatalog;
import dev.holdfast.heartbeat.incarnation.Agent;
import dev.holdfast.heartbeat.incarnation.ClusterLog;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.heartbeat.incarnation.Surroundings;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.MachineClock;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.host.lookup.Poller;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.registry.RegistryView;
import dev.holdfast.node.agent.BrokerClients;
import dev.holdfast.node.agent.Follower;
import dev.holdfast.node.commands.HeardBeats;
import dev.holdfast.node.disk.NodeDisks;
import dev.holdfast.node.endpoint.GuardQuestions;
import dev.holdfast.node.metrics.GuestUse;
import dev.holdfast.node.metrics.LogDiskRoom;
import dev.holdfast.node.metrics.Metrics;
import dev.holdfast.node.metrics.Tally;
import dev.holdfast.node.room.FolderProbe;
import dev.holdfast.node.room.RoomWatch;
import dev.holdfast.quorum.QuorumService;
import dev.holdfast.quorum.QuorumSettings;
import dev.holdfast.recovery.host.HostPower;
import dev.holdfast.recovery.host.MemoryReserve;
import dev.holdfast.replication.CopyStatus;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.pool.PoolStatus;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the services of a node are made of, and how they are put together. */
@Factory
final class NodeBeans {

    @Singleton
    SchemaCatalogue schemas() {
        return SchemaCatalogue.load();
    }

    /** Learned from the log: a node asks neither a registry nor another node. */
    @Singleton
    SchemaIds schemaIds(SchemaCatalogue schemas) {
        return SchemaIds.awaited(schemas);
    }

    @Singleton
    OwnVersion ownVersion(NodeConfig config, NodeFolder folder) {
        return new OwnVersion(config.cluster().clusterId(), new VersionFile(folder));
    }

    @Bean(preDestroy = "close")
    @Singleton
    IdsFirst idsFirst(SchemaCatalogue schemas, SchemaIds ids, KafkaClients clients, RecordDecoder decoder, OwnVersion version) {
        ClusterLog log = new ClusterLog(clients, decoder);
        return new IdsFirst(ids, () -> log.schemasInForce(schemas), version::note);
    }

    @Singleton
    Codecs codecs(SchemaIds ids) {
        return new Codecs(ids);
    }

    @Singleton
    RegistryView registryView(SchemaCatalogue schemas, SchemaIds ids) {
        return new RegistryView(schemas, ids);
    }

    @Bean(preDestroy = "close")
    @Singleton
    @Requires(property = NodeServices.QUORUM, value = "true")
    QuorumService quorum(NodeConfig config, NodeFolder folder, Codecs codecs) {
        return new QuorumService(
                new QuorumSettings(
                        config.cluster().name(), config.node(), new BrokerClients(config, folder, ServiceName.QUORUM).settings(),
                        folder.root().resolve("streams")),
                codecs);
    }

    @Singleton
    RecordDecoder decoder(Codecs codecs) {
        return new RecordDecoder(codecs);
    }

    /** One encoder per service: the source in its headers says who wrote. */
    @Singleton
    Encoders encoders(Codecs codecs, NodeConfig config, NodeFolder folder) throws IOException {
        Optional<RecordSigner> signer = config.cluster().secure()
                ? Optional.of(folder.secrets().signer(config.cluster().clusterId()))
                : Optional.empty();
        return new Encoders(service -> new RecordEncoder(
                codecs, new Source(config.cluster().name(), config.node(), service), InstantSource.system(), signer));
    }

    /** Gives each service of the node its encoder. */
    record Encoders(Function<String, RecordEncoder> byService) {}

    @Singleton
    KafkaClients kafkaClients(NodeConfig config, NodeFolder folder, NodeServices.Present services) {
        return new BrokerClients(config, folder, services.first());
    }

    @Singleton
    AgentFacts agentFacts(NodeConfig config, NodeFolder folder) throws IOException {
        MachineIdentity identity = MachineIdentity.read(folder.identity());
        return new AgentFacts(
                config.cluster().clusterId(), config.node(), InetAddress.getByName(config.address()).getHostAddress(),
                identity.machineId().toString(), identity.bootId().toString(), folder.machine(), folder.run(),
                folder.logs(), holdfastLib(), ConfigFile.allowedPrograms(folder.nodeYaml()).orElse(null));
    }

    /** The folder of the jar that this class was loaded from. */
    private static Path holdfastLib() {
        return Path.of(NodeBeans.class.getProtectionDomain().getCodeSource().getLocation().getPath()).getParent();
    }

    @Bean(preDestroy = "close")
    @Singleton
    PoolWatch poolWatch(NodeConfig config, NodeFolder folder, RoomWatch room) {
        Optional<String> dataset = config.cluster().datasetOf(config.node());
        if (dataset.isEmpty()) {
            FolderProbe probe = new FolderProbe(folder.volumes());
            return new PoolWatch(folder.volumes().toString(), () -> room.judge(probe.look()), PoolWatch.FOLDER_EVERY, System::nanoTime);
        }
        PoolStatus status = new PoolStatus(new ZfsCommand(PoolWatch.ANSWERS_WITHIN), dataset.get(), ZoneId.systemDefault());
        return new PoolWatch(status.pool(), () -> room.judge(status.look()), PoolWatch.EVERY, System::nanoTime);
    }

    @Bean(preDestroy = "close")
    @Singleton
    Poller<Optional<LogDiskRoom>> logDiskWatch(NodeFolder folder) {
        return new Poller<>("log-disk-watch", Duration.ofSeconds(30), Optional.empty(), _ -> LogDiskRoom.of(folder.kafka()));
    }

    @Bean(preDestroy = "close")
    @Singleton
    @Requires(property = NodeServices.HEARTBEAT, value = "true")
    NodeDisks disks(NodeConfig config, NodeFolder folder) {
        return new NodeDisks(config, folder);
    }

    @Bean(preDestroy = "close")
    @Singleton
    HostWatch hostWatch(NodeConfig config, NodeFolder folder) {
        return new HostWatch(new MemoryReserve(config.cluster(), folder));
    }

    @Bean(preDestroy = "close")
    @Singleton
    HostPower hostPower(AgentFacts facts, NodeFolder folder, DecisionWatch log) {
        return new HostPower(facts.node(), folder, facts.bootId(), log);
    }

    /** Each is made only where it runs: it opens the volumes of this node. */
    @Bean(preDestroy = "close")
    @Singleton
    Followers followers(
            NodeServices.Present services, AgentFacts facts, BeanProvider<Guests> guests, BeanProvider<Volumes> volumes) {
        Map<String, Follower> followers = new HashMap<>();
        if (services.has(ServiceName.RECOVERY)) {
            followers.put("recovery", new Follower(facts.run(), "recovery", guests.get()));
        }
        if (services.has(ServiceName.REPLICATION)) {
            followers.put("replication", new Follower(facts.run(), "replication", volumes.get()));
        }
        return new Followers(followers);
    }

    @Bean(preDestroy = "close")
    @Singleton
    @Requires(property = NodeServices.HEARTBEAT, value = "true")
    Agent agent(
            AgentFacts facts,
            KafkaClients clients,
            RecordDecoder decoder,
            Encoders encoders,
            Routes routes,
            PoolWatch pool,
            HostWatch host,
            NodeDisks disks,
            FenceService fencing,
            DecisionWatch watch,
            Tally tally,
            HeardBeats heard,
            NodeConfig config,
            StateSaver saver,
            ReportAdditions additions) {
        Supplier<PoolHealth> volumes = () -> pool.newestUnder(watch.cluster().map(ClusterView::rules).orElse(null));
        MachineClock clock = SystemClock.INSTANCE;
        ClockReading origin = clock.read();
        Agent agent = new Agent(new Surroundings(
                facts, clients, decoder, encoders.byService(), LeaseClock.startingNow(clock),
                WitnessClock.startingAt(origin, clock), origin,
                routes::know, routes, volumes, host::newest, disks::hanging, tally::acknowledged,
                (beat, offset) -> {
                    fencing.heard(beat, offset);
                    tally.heard(beat, offset);
                    heard.heard();
                    if (config.cluster().reach() instanceof Addresses) {
                        saver.heard(beat);
                    }
                },
                additions::addTo));
        host.onCarrierLoss(agent::beatEarly);
        heard.sendEarlyWith(agent::beatEarly);
        return agent;
    }

    @Bean(preDestroy = "close")
    @Singleton
    @Requires(property = NodeServices.HEARTBEAT, value = "true")
    ReportAdditions reportAdditions(AgentFacts facts, NodeConfig config, DecisionWatch watch, Routes routes) {
        return new ReportAdditions(facts, config.isVoter(), watch, routes);
    }

    @Bean(preDestroy = "close")
    @Singleton
    PrometheusMeterRegistry meters() {
        return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    }

    @Bean(preDestroy = "close")
    @Singleton
    StateSaver stateSaver(NodeConfig config, NodeFolder folder, DecisionWatch watch) {
        return new StateSaver(config.node(), SavedState.fileOf(folder), new StateSaver.Log(watch::state, watch::updates), InstantSource.system());
    }

    @Singleton
    HeardBeats heardBeats() {
        return new HeardBeats();
    }

    @Singleton
    Tally tally(PrometheusMeterRegistry meters, NodeConfig config) {
        return new Tally(meters, config.node());
    }

    @Bean(preDestroy = "close")
    @Singleton
    AlertOrders alertOrders(NodeConfig config, NodeFolder folder) {
        return new AlertOrders(config, folder);
    }

    @Singleton
    FenceAgentCatalog agentShelf() {
        return new FenceAgentCatalog(AgentFinder.here());
    }

    @Bean(preDestroy = "close")
    @Singleton
    FenceService fenceService(FenceAgentCatalog shelf, NodeFolder folder) {
        return new FenceService(new AgentDevices(shelf, FenceSecrets.of(folder)::read, AgentDevices.OWN_BMC));
    }

    @Bean(preDestroy = "close")
    @Singleton
    DecisionWatch decisionWatch(
            RecordDecoder decoder, Tally tally, AlertOrders alerts, FenceService fencing, ReadinessChecks readiness, IdsFirst ids,
            IsoDecisions isos) {
        Consumer<Decision> counting = tally::decided;
        return new DecisionWatch(
                decoder, counting.andThen(fencing::see).andThen(alerts::see).andThen(readiness::see).andThen(isos::see),
                ids::follow, System::nanoTime);
    }

    @Bean(preDestroy = "close")
    @Singleton
    Metrics metrics(
            PrometheusMeterRegistry meters,
            NodeConfig config,
            NodeServices.Present services,
            Optional<Agent> agent,
            Optional<QuorumService> quorum,
            BeanProvider<Volumes> volumes,
            BeanProvider<PoolWatch> pool,
            BeanProvider<Poller<Optional<LogDiskRoom>>> disk,
            DecisionWatch watch,
            NodeFolder folder,
            GuardQuestions guard,
            Tally tally) {
        Supplier<List<CopyStatus>> copies = services.has(ServiceName.REPLICATION) ? volumes.get()::copies : List::of;
        Supplier<PoolHealth> poolHere = agent.isPresent() ? pool.get()::newest : () -> null;
        Supplier<Optional<LogDiskRoom>> diskHere = agent.isPresent() ? disk.get()::newest : Optional::empty;
        Supplier<Metrics.Sample> samples = () -> new Metrics.Sample(
                agent.isPresent(),
                agent.map(Agent::leaseMargin).orElse(Duration.ZERO),
                agent.map(Agent::guardMargin).orElse(Duration.ZERO),
                quorum.map(QuorumService::decides).orElse(false),
                copies.get(), poolHere.get(), watch.cluster(), watch.nodes().values(), watch.guests().values(),
                agent.isPresent() ? folder.secrets().certificates() : Map.of(),
                diskHere.get(), watch.lag(), agent.flatMap(beating -> beating.promises().or(guard::promises)),
                agent.isPresent()
                        ? guard.guests().stream().map(guest -> GuestUse.measure(guest.guest(), guest.processes())).toList()
                        : List.of());
        return new Metrics(meters, config.node(), samples, tally);
    }

    @Bean(preDestroy = "close")
    @Singleton
    RoomWatch roomWatch(NodeConfig config, NodeFolder folder) {
        return new RoomWatch(folder, config.cluster().datasetOf(config.node()), () -> Duration.ofNanos(System.nanoTime()));
    }
}
