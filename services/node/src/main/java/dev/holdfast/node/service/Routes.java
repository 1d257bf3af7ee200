package dev.holdfast.node.service;

import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.config.ReplicationConfig;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.ssh.SshSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.replication.Stall;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.RouteFallback;
import dev.holdfast.replication.transport.SshLogins;
import dev.holdfast.replication.transport.SshRoute;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.replication.transport.TlsRoute;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** How this node's replication and guard reach the others, and where it is reached, as the configuration says. */
final class Routes implements GuardPeers.Places {

    private static final Duration TO_CONNECT = Duration.ofSeconds(2);
    /** Two processes start, and keys are exchanged: seconds on a busy machine. */
    private static final Duration TO_LOG_IN = Duration.ofSeconds(10);

    private final KnownNodes nodes;
    private final Map<String, SshLogins> logins = new ConcurrentHashMap<>();

    private final Map<String, RouteFallback> fallbacks = new ConcurrentHashMap<>();
    private final Optional<Credentials.Certificate> certificate;
    private final Optional<PeerTls> tls;
    private final Optional<SshSettings> ssh;
    /** As the log says, once it was read. */
    private volatile NodeConfig config;
    private volatile Timing timing;

    /** @throws dev.holdfast.cluster.config.InvalidConfig if a key is missing or others may read it */
    Routes(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.timing = Timing.named(config.cluster().profile());
        this.nodes = new KnownNodes(config, folder);
        this.certificate = config.cluster().secure()
                ? Optional.of((Credentials.Certificate) folder.secrets().of(ServiceName.REPLICATION))
                : Optional.empty();
        this.tls = certificate.map(PeerTls::new);
        this.ssh = config.replication().ssh().map(given -> given.settings(folder));
        ssh.ifPresent(settings -> ReplicationConfig.checked(() -> {
            settings.requireFiles();
            return settings;
        }));
    }

    /**
     * Learns from the settings in force which nodes there are, and where. What the node is started with next time
     * says so too; that it cannot be written keeps nobody from being reached now.
     */
    synchronized void know(ClusterSettings settings) {
        timing = settings.timing();
        config = nodes.follow(settings);
    }

    @Override
    public int port() {
        return Ports.GUARD;
    }

    @Override
    public Optional<String> addressOf(String node) {
        if (!config.cluster().nodes().contains(node)) {
            return Optional.empty();
        }
        InetSocketAddress looked = new InetSocketAddress(config.cluster().hostOf(node), Ports.GUARD);
        return Optional.ofNullable(looked.getAddress()).map(InetAddress::getHostAddress);
    }

    @Override
    public boolean isRevoked(String node, String nodeKey) {
        return tls.filter(peers -> peers.list().shutsOut(node, nodeKey)).isPresent();
    }

    InetSocketAddress listen() {
        return listenOf(config.node());
    }

    /**
     * The way to a node.
     *
     * @param preferred its address in replication's own network, if it has one
     */
    Route to(String node, Optional<String> preferred) {
        Route usual = carrierTo(node, config.cluster().hostOf(node));
        Route either = preferred
                .map(address -> fallbacks.computeIfAbsent(node, _ -> new RouteFallback()).between(carrierTo(node, address), usual))
                .orElse(usual);
        Route carrier = ssh.isEmpty() ? either : logins.computeIfAbsent(node, _ -> new SshLogins(System::nanoTime)).over(either);
        return tls.filter(own -> own.list().encryptedCopies())
                .<Route>map(own -> new TlsRoute(carrier, own, node, stallLimit()))
                .orElse(carrier);
    }

    /** The same way, for the mirror process. */
    MirrorRoute mirrorRouteTo(String node, Optional<String> preferred) {
        String host = config.cluster().hostOf(node);
        return new MirrorRoute(
                machineOf(host), preferred.orElse(null), Ports.REPLICATION,
                ssh.map(settings -> MirrorRoute.Ssh.of(settings, host, listenOf(node).getHostString())).orElse(null),
                tls.filter(own -> own.list().encryptedCopies()).isPresent(), connectLimit());
    }

    /** Of this node's replication; empty in a cluster without access control. */
    Optional<Credentials.Certificate> certificate() {
        return certificate;
    }

    /** Empty in a cluster without access control. */
    Optional<PeerTls> tls() {
        return tls;
    }

    private Route carrierTo(String node, String host) {
        return ssh.<Route>map(settings -> new SshRoute(settings, config.cluster().hostOf(node), machineOf(host), listenOf(node)))
                .orElseGet(() -> new TcpRoute(new InetSocketAddress(host, Ports.REPLICATION)));
    }

    Duration connectLimit() {
        return ssh.isPresent() ? TO_LOG_IN : TO_CONNECT;
    }

    Duration stallLimit() {
        return Stall.limit(timing);
    }

    /** A new bucket: ask once for all that this node sends. */
    Bandwidth bandwidth() {
        return config.replication().bytesPerSecond().isPresent()
                ? Bandwidth.of(config.replication().bytesPerSecond().getAsLong())
                : Bandwidth.UNLIMITED;
    }

    private InetSocketAddress listenOf(String node) {
        return new InetSocketAddress(config.replicaAddressOf(node), Ports.REPLICATION);
    }

    /** Only this process knows the nodes' host names. */
    private String machineOf(String host) {
        InetSocketAddress looked = new InetSocketAddress(host, Ports.REPLICATION);
        return looked.isUnresolved() ? host : looked.getAddress().getHostAddress();
    }
}
