package dev.holdfast.node;

import dev.holdfast.node.process.GrowthWatch;
import dev.holdfast.node.disk.TakeoverGate;

import dev.holdfast.broker.BrokerKeeper;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.cluster.release.UpgradeCheck;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ServiceManager;
import dev.holdfast.messaging.security.OpenSslProvider;
import dev.holdfast.node.alerts.VoterAlerts;
import dev.holdfast.node.broker.LeaderPlacement;
import dev.holdfast.node.broker.QuorumJoin;
import dev.holdfast.node.disk.DiskGate;
import dev.holdfast.node.process.AddressWatch;
import dev.holdfast.node.process.GuardLook;
import dev.holdfast.node.process.LastWords;
import dev.holdfast.node.process.ParentWatch;
import dev.holdfast.node.process.ReloadRequest;
import dev.holdfast.node.process.UnpackedCode;
import dev.holdfast.node.retention.RetentionService;
import dev.holdfast.node.service.AccessKeeper;
import dev.holdfast.node.service.LoneBroker;
import dev.holdfast.node.service.NodeServices;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node process: {@code NodeMain D/<node>/node.yaml [SERVICE…]}. With names of services it runs these alone, and others
 * run in processes of their own.
 *
 * <p>Prints one line when it is ready. Ends in an orderly way on SIGTERM, with the guests unless it is a {@link ReloadRequest}; and at
 * once when its parent is gone, because a node nobody supervises must not go on.
 */
public final class NodeMain {
    /** Wrong arguments or configuration: starting again will not help. */
    public static final int EXIT_CONFIG = 2;
    /** Could not start, or cannot go on. */
    public static final int EXIT_BROKEN = 1;
    /** The parent process is gone. */
    public static final int EXIT_ORPHANED = 3;

    /** It stopped in order and is to be started again, on its new address or with other voters. */
    public static final int EXIT_MOVED = 4;
    /** Property: what its log and its pid file are called, {@code node} if it is not set. */
    public static final String PROCESS = "holdfast.process";

    /** How the line begins that says why a start failed; 'up' looks for it. */
    public static final String CANNOT_START = "node cannot start: ";

    private static final Duration BROKER_STOP_LIMIT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TO_STOP = Duration.ofMillis(500);
    /** A reload that hangs must leave the next process time to resume before the node is fenced. */
    private static final Duration RELOAD_LIMIT = Duration.ofSeconds(45);
    private static final AtomicBoolean STOPPING = new AtomicBoolean();
    private static final AtomicBoolean MOVES_WITH_GUESTS = new AtomicBoolean();
    private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);

    private NodeMain() {
    }

    public static void main(String[] args) {
        if (args.length == 0) {
            System.err.println("usage: NodeMain FOLDER/NODE/node.yaml [SERVICE...]");
            System.exit(EXIT_CONFIG);
        }
        Priority.raiseServices();
        Path file = Path.of(args[0]).toAbsolutePath();
        runOrEnd(() -> {
            NodeConfig config = ConfigFile.readNode(file);
            NodeFolder folder = new NodeFolder(file.getParent());
            // A supervisor of another release may have started this process.
            UpgradeCheck.refusal(config.cluster(), folder, config.peers()).ifPresent(why -> end(EXIT_CONFIG, CANNOT_START + why));
            Set<ServiceName> named = ServiceName.ofNode(List.of(args).subList(1, args.length));
            TakeoverGate takeover = new TakeoverGate(config, folder, named.contains(ServiceName.HEARTBEAT), why -> end(EXIT_BROKEN, why));
            if (config.cluster().reach() instanceof Addresses) {
                followAddresses(config, folder);
                takeover.pass();
            }
            if (config.cluster().isAlone()) {
                followGrowth(config, folder);
            }
            List<NodeService> services = new ArrayList<>();
            if (config.cluster().secure() && named.contains(ServiceName.HEARTBEAT)) {
                services.add(AccessKeeper.renewing(config, folder.secrets()));
            }
            if (config.isVoter() && named.contains(ServiceName.BROKER)) {
                services.add(new QuorumJoin(config, folder));
            }
            if (!named.equals(Set.of(ServiceName.BROKER))) {
                NodeServices own = new NodeServices(config, folder, named);
                services.add(own);
                takeover.skip(own::isHeard);
                if (config.isVoter() && named.contains(ServiceName.HEARTBEAT)) {
                    services.add(VoterAlerts.begin(config, folder, own::look));
                }
            } else if (config.isVoter()) {
                services.add(new LoneBroker(config, folder));
            }
            if (config.isVoter() && named.contains(ServiceName.BROKER)) {
                services.add(new RetentionService(config, folder));
                // The last is the first to end: no leader moves to a node that is stopping.
                services.add(new LeaderPlacement(config, folder));
            }
            DiskGate disk = new DiskGate(config, folder, named, () -> end(EXIT_BROKEN,
                    "node " + config.node() + " ends: its disk went back to an older state, so it joins the cluster again"));
            services.addFirst(disk);
            run(config, folder, config.isVoter() && named.contains(ServiceName.BROKER), disk::pass, services);
        });
    }

    /** The supervisor wrote the hosts file when it began, and node.yaml may have changed since. */
    private static void followAddresses(NodeConfig config, NodeFolder folder) {
        try {
            HostsFile.write(folder.run().resolve(HostsFile.NAME), config);
        } catch (IOException | InvalidConfig cannot) {
            LOG.warn("run/hosts still has the old addresses; restart the whole node if they changed: {}", cannot.getMessage());
        }
        AddressWatch.start(config, folder, address -> {
            say("node " + config.node() + " restarts on its new address " + address);
            // A node without guests was drained for the move, and only a new incarnation takes guests again.
            GuardLook guard = GuardLook.of(folder.run());
            MOVES_WITH_GUESTS.set(guard.bearsReload(config.cluster()) && guard.guests() > 0);
            System.exit(EXIT_MOVED);
        });
    }

    private static void followGrowth(NodeConfig config, NodeFolder folder) {
        GrowthWatch.start(folder, () -> {
            say("node " + config.node() + " restarts its process: the cluster has three voters now");
            MOVES_WITH_GUESTS.set(true);
            System.exit(EXIT_MOVED);
        });
    }

    /** What starts a node; whatever it throws ends the process with one line. */
    @FunctionalInterface
    interface Start {
        void run() throws IOException, InterruptedException;
    }

    static void runOrEnd(Start start) {
        try {
            start.run();
        } catch (IllegalArgumentException | UncheckedIOException unusable) {
            end(EXIT_CONFIG, CANNOT_START + unusable.getMessage());
        } catch (Throwable failed) {
            // Whatever it is: threads of a half-started broker would keep the process alive and useless.
            LOG.error("start failed", failed);
            end(EXIT_BROKEN, CANNOT_START + reason(failed));
        }
    }

    /** In one line: Micronaut wraps the reason in many lines about its beans. */
    static String reason(Throwable failed) {
        if (failed.toString().lines().count() > 1 && failed.getCause() != null) {
            return reason(failed.getCause());
        }
        return String.join(" ", (failed instanceof ZfsFailed ? failed.getMessage() : failed.toString()).lines().toList());
    }

    /**
     * Runs a node until the process ends.
     *
     * @param hasBroker whether the broker is in this process
     * @param first done before the broker is made
     * @param services started in this order
     */
    static void run(
            NodeConfig config, NodeFolder folder, boolean hasBroker, Start first, List<NodeService> services)
            throws IOException, InterruptedException {
        Files.createDirectories(folder.run());
        writePid(folder);
        ParentWatch.start(() -> orphaned(config));
        UnpackedCode.loadAndRemove();
        if (config.cluster().secure()) {
            OpenSslProvider.install();
        }
        long started = System.nanoTime();
        first.run();
        Optional<BrokerKeeper> broker = hasBroker
                ? Optional.of(new BrokerKeeper(config, folder, why -> end(EXIT_BROKEN, "node " + config.node() + " ends: " + why)))
                : Optional.empty();
        Node node = new Node(broker, services);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, config, folder), "node-stop"));
        node.start(GuardLook.of(folder.run()).outlivesServices());
        String role = (hasBroker ? "broker " + config.id() : "no broker") + " of cluster " + config.cluster().name();
        say("node " + config.node() + " ready: " + role + " serves on " + config.address() + " after "
                + Duration.ofNanos(System.nanoTime() - started).toMillis() + " ms");
        ServiceManager.ofThisProcess().ready(role + " serves on " + config.address());
    }

    private static void writePid(NodeFolder folder) {
        try {
            AtomicFile.replace(folder.run().resolve(System.getProperty(PROCESS, "node") + ".pid"), ProcessIdentity.self() + "\n");
        } catch (IOException diskFull) {
            LOG.warn("Cannot write the pid file of this process: {}", diskFull.getMessage());
        }
    }

    private static void stop(Node node, NodeConfig config, NodeFolder folder) {
        STOPPING.set(true);
        boolean keepsGuests = MOVES_WITH_GUESTS.get() || ReloadRequest.isFor(folder.run(), ProcessIdentity.self());
        if (keepsGuests) {
            say("node " + config.node() + " restarts its process: its guests run on");
            CompletableFuture.delayedExecutor(RELOAD_LIMIT.toSeconds(), TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(() -> end(EXIT_BROKEN, "node " + config.node() + " ends: its services did not stop in time"));
        }
        boolean orderly = node.stop(BROKER_STOP_LIMIT, keepsGuests);
        LastWords.say(() -> say("node " + config.node() + (orderly ? " stopped"
                : " stopped without a clean broker shutdown (no quorum?); every acknowledged record is on disk")));
        if (!orderly) {
            // Kafka's own threads would keep a shutdown waiting for minutes.
            Runtime.getRuntime().halt(0);
        }
    }

    private static void orphaned(NodeConfig config) {
        // Java's Process.destroy() sends SIGTERM and closes our input: that is a request to stop, not a death.
        LockSupport.parkNanos(REQUEST_TO_STOP.toNanos());
        if (!STOPPING.get()) {
            end(EXIT_ORPHANED, "node " + config.node() + " ends: its parent process is gone");
        }
    }

    /** Ends the process now: shutdown hooks would ask a broken broker for an orderly shutdown. */
    private static void end(int status, String reason) {
        LastWords.say(() -> say(reason));
        Runtime.getRuntime().halt(status);
    }

    private static void say(String line) {
        LOG.info(line);
        System.out.println(line);
        System.out.flush();
    }
}
