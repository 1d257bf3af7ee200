package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.guard.RunsAlready;
import dev.holdfast.guard.server.Log;
import dev.holdfast.guard.supervisor.SupervisorProcess;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import dev.holdfast.guard.watchdog.DeviceFacts;
import dev.holdfast.host.process.Exec;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node on a machine of its own, supervised by this very process: for a container, a systemd unit or a terminal. */
public final class ForegroundNode {

    private static final Duration LOOK = Duration.ofSeconds(30);

    private final NodeFolder folder;
    private final NodeConfig config;
    private final SupervisorLaunch launch;
    private final LocalNode node;

    private ForegroundNode(NodeFolder folder, NodeConfig config, List<String> nodeOptions) {
        this.folder = folder;
        this.config = config;
        this.launch = new SupervisorLaunch(JavaPrograms.own(), nodeOptions);
        this.node = new LocalNode(config.node(), folder, launch);
    }

    /**
     * The node in the folder.
     *
     * @param nodeOptions more options for the node's JVM, for example {@code -Xmx512m}
     * @throws Failure if there is none, or it belongs to a cluster of one host
     */
    public static ForegroundNode open(NodeFolder folder, List<String> nodeOptions) {
        if (!Files.exists(folder.nodeYaml())) {
            throw Failure.noAnswer("no node in " + folder.root() + ". Create the folders of a cluster with './holdfast init'");
        }
        try {
            NodeConfig config = ConfigFile.readNode(folder.nodeYaml());
            return switch (config.cluster().reach()) {
                case Net net -> throw Failure.badInput(folder.root() + " belongs to a single-host cluster. "
                        + "Start it with './holdfast node start " + config.node() + "' and stop it with 'node stop'");
                case Addresses addresses -> new ForegroundNode(folder, config, nodeOptions);
            };
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }

    public NodeConfig config() {
        return config;
    }

    /** Whether a supervisor runs in the folder, whoever started it. */
    public boolean isOn() {
        return node.isOn();
    }

    /**
     * Asks the supervisor that runs in the folder for an orderly stop, and waits for it.
     *
     * @throws Failure if something of the node is left after that time
     */
    public void stop(Duration within) {
        node.terminate();
        if (!node.awaitEnd(within)) {
            throw Failure.failed("node " + config.node() + " still runs after " + within.toSeconds() + " s: "
                    + node.processes() + ". It is still shutting down. See the logs in " + folder.logs());
        }
    }

    /**
     * Becomes the process of some of the node's services, as soon as its guard runs: that one has the folder, and has
     * noted which boot of the machine this is. Returns only by an exception.
     *
     * @param services their names
     * @throws Failure if there is no such service, or the process cannot be started
     */
    public void serve(List<String> services, PrintStream out) {
        try {
            ServiceName.ofNode(services);
            Path guard = folder.run().resolve("guard.pid");
            if (ProcessFiles.alive(guard).isEmpty()) {
                out.println("waiting for the guard of node " + config.node() + ". Start it with 'node run --service guard'");
                while (!Waiting.until(() -> ProcessFiles.alive(guard).isPresent(), LOOK)) {
                    // However long it takes: without it nothing may run here.
                }
            }
            Exec.become(launch.command(folder, services));
        } catch (IllegalArgumentException unusable) {
            throw Failure.badInput(unusable.getMessage());
        } catch (IOException failed) {
            throw Failure.failed(services + " of node " + config.node() + " cannot be started: " + failed.getMessage(), failed);
        }
    }

    /**
     * Supervises the node until a termination signal's orderly stop is complete. The calling thread must live as long as
     * the process.
     *
     * @param guardAlone whether the node's services run in processes of their own, with {@link #serve}
     * @param watchdog the device that its guard feeds; null for the one that node.yaml names, if any
     * @throws Failure if the node runs already, or cannot be started here
     */
    public void run(PrintStream out, boolean guardAlone, Path watchdog) {
        if (node.isOn()) {
            throw Failure.failed("node " + config.node() + " in " + folder.root() + " is already running");
        }
        node.checkUpgrade(config.cluster(), config.peers());
        // Held to the end: a second one, in another container too, must not even look at what this one runs.
        try (ClusterLock _ = ClusterLock.ofFolder(folder.root())) {
            new HostBinding(folder).hold();
            if (!isHere(config.address())) {
                out.println("node " + config.node() + " is waiting for its address: this host does not have " + config.address()
                        + ". If it never will, node.yaml is wrong or belongs to another host");
            }
            SupervisorSettings settings = withWatchdog(node.prepare(guardAlone), watchdog);
            Log log = new Log(out);
            new SupervisorProcess(settings, log).run();
            log.flush();
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        } catch (IOException | RunsAlready failed) {
            throw Failure.failed("node " + config.node() + " cannot be started: " + failed.getMessage(), failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while supervising node " + config.node());
        }
    }

    private SupervisorSettings withWatchdog(SupervisorSettings settings, Path named) throws IOException {
        Path device = named != null ? named.toAbsolutePath() : ConfigFile.watchdog(folder.nodeYaml()).orElse(null);
        if (device == null) {
            return settings;
        }
        new DeviceFacts(device).requireUsable();
        return settings.withWatchdog(device);
    }

    /** Whether somebody can listen there. It may come later, as by DHCP. */
    private static boolean isHere(String address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException | IllegalArgumentException notYet) {
            return false;
        }
    }
}
