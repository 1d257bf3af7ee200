package dev.holdfast.node.service;

import dev.holdfast.cluster.config.Addresses;

import dev.holdfast.alerts.QuorumObservation;
import dev.holdfast.broker.BrokerKeeper;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.gateway.GatewayService;
import dev.holdfast.gateway.GatewaySettings;
import dev.holdfast.guard.LiveAddress;
import dev.holdfast.heartbeat.incarnation.Agent;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.node.NodeService;
import dev.holdfast.node.agent.BrokerClients;
import dev.holdfast.node.commands.CommandServer;
import dev.holdfast.node.commands.HeardBeats;
import dev.holdfast.node.endpoint.OwnLease;
import dev.holdfast.node.requests.RequestServer;
import dev.holdfast.node.roles.RoleKeeper;
import dev.holdfast.quorum.QuorumRoles;
import dev.holdfast.quorum.QuorumService;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.server.netty.NettyEmbeddedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Services of a node in one Micronaut context: all of them, or some, while the others run in processes of their own. What
 * they know of each other they know from the log and from the guard.
 */
public final class NodeServices implements NodeService {

    /** Property: whether this process beats. */
    public static final String HEARTBEAT = "holdfast.heartbeat";
    /** Property: whether this process may decide: only voters do. */
    public static final String QUORUM = "holdfast.quorum";

    private final NodeConfig config;
    private final NodeFolder folder;
    private final Present services;
    private final Routes routes;
    private ApplicationContext context;
    private Optional<RequestServer> requests = Optional.empty();
    private Optional<GatewayService> gateway = Optional.empty();
    private Optional<CommandServer> commands = Optional.empty();
    private Optional<BrokerKeeper> broker = Optional.empty();
    private final List<RoleKeeper> roles = new ArrayList<>();
    private volatile Optional<StateSaver> saver = Optional.empty();
    private volatile Supplier<QuorumObservation> looks = () -> QuorumObservation.NOTHING;

    /** @param keeper empty if no broker runs in this process */
    public record OwnBroker(Optional<BrokerKeeper> keeper) {
        /** Why it does not serve; empty if it does, or there is none. */
        public Optional<String> trouble() {
            return keeper.flatMap(BrokerKeeper::trouble);
        }
    }

    /** Which services run in this process. */
    public record Present(Set<ServiceName> names) {

        public Present {
            Set<ServiceName> others = EnumSet.copyOf(names);
            others.remove(ServiceName.BROKER);
            names = Set.copyOf(others);
        }

        public boolean has(ServiceName name) {
            return names.contains(name);
        }

        /** As whom this process reads what all services read. */
        ServiceName first() {
            return has(ServiceName.HEARTBEAT) ? ServiceName.HEARTBEAT : names.stream().sorted().findFirst().orElseThrow();
        }
    }

    /**
     * @param services which of them; a broker among them is somebody else's
     * @throws dev.holdfast.cluster.config.InvalidConfig if a file is missing that the configuration names
     */
    public NodeServices(NodeConfig config, NodeFolder folder, Set<ServiceName> services) {
        this.config = config;
        this.folder = folder;
        this.services = new Present(services);
        this.routes = new Routes(config, folder);
    }

    @Override
    public String name() {
        return "services";
    }

    @Override
    public void runsBeside(BrokerKeeper own) {
        broker = Optional.of(own);
    }

    @Override
    public void start() {
        boolean beats = services.has(ServiceName.HEARTBEAT);
        boolean decides = config.isVoter() && services.has(ServiceName.QUORUM);
        context = ApplicationContext.builder()
                .beanDefinitionsProvider(new NodeBeanDefinitions())
                .singletons(config, folder, routes, services, new OwnBroker(broker))
                .properties(Map.of(
                        "micronaut.server.host", config.address(),
                        "micronaut.server.port", Ports.http(services.names()),
                        "micronaut.server.max-request-size", HttpLimits.MOST_BODY_BYTES,
                        "micronaut.server.netty.request-decompression-enabled", false,
                        HEARTBEAT, beats,
                        QUORUM, decides,
                        "micronaut.application.name", "holdfast-" + config.node()))
                .deduceEnvironment(false)
                .banner(false)
                .start();
        NettyEmbeddedServer http = context.getBean(NettyEmbeddedServer.class);
        http.register(new HttpLimits());
        http.start();
        if (beats) {
            noteLiveAddress();
        }
        // Made now, so that a setting they refuse ends this process.
        Optional<QuorumService> quorum = context.findBean(QuorumService.class);
        Optional<Agent> agent = context.findBean(Agent.class);
        Followers followers = context.getBean(Followers.class);
        DecisionWatch watch = context.getBean(DecisionWatch.class);
        KafkaClients clients = context.getBean(KafkaClients.class);
        Supplier<Duration> undecided = () -> context.getBean(JournalWatch.class).undecided();
        agent.ifPresent(beating -> looks = () -> QuorumObservation.at(
                watch, beating.leaseMargin(), OwnLease.of(beating, watch).isInHiccup(), undecided));
        if (beats && config.isVoter() && config.cluster().secure()) {
            requests = Optional.of(new RequestServer(config, folder, context.getBean(Codecs.class),
                    context.getBean(IdsFirst.class)::whyWaiting));
            // Before the log answers: codes are checked without a quorum too.
            requests.get().start();
        }
        commands = agent.map(_ -> new CommandServer(folder.run(), new CommandServer.Node(
                config.cluster().clusterId(), context.getBean(Codecs.class), watch, context.getBean(HeardBeats.class))));
        int voters = config.cluster().voters().size();
        broker.ifPresent(own -> roles.add(new RoleKeeper(config, folder.run(), ServiceName.BROKER, own, watch)));
        quorum.ifPresent(own -> roles.add(
                new RoleKeeper(config, folder.run(), ServiceName.QUORUM, new QuorumRoles(own, voters), watch)));
        gateway = quorum.map(own -> new GatewayService(gatewaySettings(watch), own::decides));
        // The nodes of one host are lost together, so none of them can take over.
        saver = agent.filter(_ -> config.cluster().reach() instanceof Addresses).map(_ -> context.getBean(StateSaver.class));
        context.getBean(IdsFirst.class).thenStart(() -> {
            saver.ifPresent(StateSaver::start);
            watch.begin(clients.reader("decisions"));
            quorum.ifPresent(QuorumService::start);
            roles.forEach(RoleKeeper::start);
            followers.start();
            agent.ifPresent(Agent::start);
            gateway.ifPresent(GatewayService::start);
            commands.ifPresent(CommandServer::start);
        });
    }

    /** It writes commands for others, as the server of requests does, so it has the broker's rights too. */
    private GatewaySettings gatewaySettings(DecisionWatch watch) {
        return new GatewaySettings(
                config.cluster(), folder.root().toAbsolutePath().getParent(), new BrokerClients(config, folder, ServiceName.BROKER).settings(),
                context.getBean(Codecs.class), watch::state, this::programs);
    }

    private Map<String, Program> programs() {
        try {
            return config.cluster().secure() ? folder.secrets().accessList().programs() : Map.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void noteLiveAddress() {
        try {
            LiveAddress.write(folder.run(), InetAddress.getByName(config.address()).getHostAddress(), Ports.http(services.names()));
        } catch (IOException diskFull) {
            LoggerFactory.getLogger(NodeServices.class).warn("Cannot note the address of /live for the supervisor: {}", diskFull.toString());
        }
    }

    /** Whether this process has just read a heartbeat of that node. */
    public boolean isHeard(String node) {
        return saver.filter(own -> own.isHeard(node)).isPresent();
    }

    /** What the heartbeat of this process sees of the quorum; also before the start. */
    public QuorumObservation look() {
        return looks.get();
    }

    /** With heartbeat the guests end, in order: recovery is told so, and still works then. */
    @Override
    public void close() {
        close(Volumes::leave, NodeServices::stop);
    }

    /** The guard keeps the incarnation when heartbeat's connection ends. */
    @Override
    public void closeKeepingGuests() {
        close(Volumes::leaveForRestart, Agent::close);
    }

    private void close(Consumer<Volumes> endOfMirrors, Consumer<Agent> endOfHeartbeats) {
        if (context == null) {
            return;
        }
        context.getBean(IdsFirst.class).close();
        commands.ifPresent(CommandServer::close);
        // First, so that a stop which takes too long does not count as a crash.
        context.findBean(ReportAdditions.class).ifPresent(ReportAdditions::close);
        if (services.has(ServiceName.REPLICATION)) {
            // While this node still helps to record it.
            endOfMirrors.accept(context.getBean(Volumes.class));
        }
        roles.forEach(RoleKeeper::close);
        requests.ifPresent(RequestServer::close);
        gateway.ifPresent(GatewayService::close);
        context.findBean(Agent.class).ifPresent(endOfHeartbeats);
        context.getBean(Followers.class).close();
        context.close();
    }

    private static void stop(Agent agent) {
        try {
            agent.stop("the node is stopped");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
