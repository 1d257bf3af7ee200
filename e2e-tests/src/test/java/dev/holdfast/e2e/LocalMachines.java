package dev.holdfast.e2e;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.lab.guest.ShopDatabase;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** All nodes as processes of this host, with relays for the cables between them. */
final class LocalMachines implements VisibleMachines {

    static {
        Distribution.use();
    }

    private final LocalCluster cluster;
    private final Path evidence;
    private final NodePower power;
    private boolean guestsMayHang;

    /** @param data folder of a cluster that is off */
    LocalMachines(Path data, Path evidence) {
        this.cluster = LocalCluster.open(data);
        this.evidence = evidence;
        this.power = new NodePower(cluster);
    }

    LocalCluster cluster() {
        return cluster;
    }

    NodePower power() {
        return power;
    }

    /**
     * A process that is killed while it waits for a disk executes nothing more, but keeps its sockets and locks until the disk answers,
     * and these nodes share one kernel. So the database has the address of its node, and only its signs of life are evidence.
     */
    void expectGuestsToHang() {
        guestsMayHang = true;
    }

    @Override
    public List<String> doubleRuns() throws IOException {
        return VisibleMachines.super.doubleRuns().stream().filter(found -> !(guestsMayHang && found.endsWith("held the lock"))).toList();
    }

    @Override
    public ClusterConfig config() {
        return cluster.config();
    }

    @Override
    public Path data() {
        return cluster.folder().root();
    }

    @Override
    public void bringUp(Duration within, Consumer<String> progress) {
        new BringUp(cluster, progress).run(within);
    }

    @Override
    public void start(String node) {
        cluster.startNode(node);
    }

    @Override
    public void kill(String... nodes) {
        cluster.kill(nodes);
    }

    @Override
    public void cutOff(String node) {
        links(links -> links.silence(node));
    }

    @Override
    public void heal() {
        links(LinksClient::healAll);
    }

    @Override
    public void cut(String from, String to) {
        links(links -> links.cut(from, to));
    }

    @Override
    public void cut(String from, String to, Traffic traffic) {
        links(links -> links.cut(from, to, traffic));
    }

    @Override
    public void heal(String from, String to, Traffic traffic) {
        links(links -> links.heal(from, to, traffic));
    }

    @Override
    public List<NodeProcess> processes(String node) {
        return cluster.node(node).processes();
    }

    @Override
    public GuardClient connectToGuard(String node) throws IOException {
        return GuardClient.connect(cluster.folder().node(node).run(), "test", new GuardListener() {});
    }

    private interface LinksUse {
        void on(LinksClient links) throws IOException;
    }

    private void links(LinksUse use) {
        try {
            use.on(cluster.links());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static void signal(NodeProcess process, String signal) {
        try {
            int status = new ProcessBuilder("kill", "-" + signal, String.valueOf(process.pid())).start().waitFor();
            if (status != 0) {
                throw new AssertionError("kill -" + signal + " " + process + " ended with " + status);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String guestAddress() {
        return guestsMayHang ? null : config().net() + ".100.1";
    }

    @Override
    public String addressSeenByClients(String node) {
        return config().addressOf(node);
    }

    @Override
    public String classPathOfGuests() {
        return ShopDatabase.classPath();
    }

    @Override
    public String evidenceSeenByGuests() {
        return evidence.toString();
    }

    @Override
    public Path evidence() {
        return evidence;
    }

    @Override
    public void close() {
        try (power) {
            cluster.killAll();
        }
    }
}
