package dev.holdfast.node.links;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import java.io.IOException;

/** The running links of one cluster: relays, their thread and their control socket. */
public final class Links implements AutoCloseable {
    private final RelayLoop loop;
    private final LinksControl control;
    private final String description;
    private volatile boolean closing;

    private Links(RelayLoop loop, LinksControl control, String description) {
        this.loop = loop;
        this.control = control;
        this.description = description;
    }

    /**
     * Listens on every relay address and on the control socket, whose path it writes to {@code links/links.endpoint}.
     *
     * @throws IOException naming the address if one is in use
     * @throws dev.holdfast.cluster.config.InvalidConfig if cluster.yaml is unusable
     */
    public static Links open(ClusterFolder folder) throws IOException {
        ClusterConfig cluster = ConfigFile.readCluster(folder.clusterYaml());
        RelayLoop loop = new RelayLoop();
        try {
            Relays relays = new Relays(cluster, loop);
            LinksControl control = new LinksControl(folder, cluster, relays);
            Links links = new Links(loop, control, relays.directions().size() + " directions in " + cluster.net());
            loop.start();
            control.start();
            return links;
        } catch (IOException failed) {
            loop.closeAll();
            throw failed;
        }
    }

    /** For the ready line. */
    String description() {
        return description;
    }

    /**
     * Waits until the relays have stopped.
     *
     * @return whether {@link #close} stopped them, and not a defect
     */
    boolean join() throws InterruptedException {
        loop.join();
        return closing;
    }

    /** Closes every relay and connection. */
    @Override
    public void close() throws IOException {
        closing = true;
        loop.close();
        control.close();
    }
}
