package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The nodes of a cluster that is being closed. Each method may be repeated. */
public interface Nodes {

    /** Gets hold of all nodes and checks them. Changes nothing. */
    void gather();

    /** Those that run without access control. */
    List<String> runningOpen();

    /** Gives keys and certificates to the open nodes, which do not use them yet. */
    void equip(ClusterConfig secured) throws IOException;

    /** Stops the open nodes, turns access control on in their files, and starts all. */
    void restart(ClusterConfig secured) throws IOException;

    /** Files the access rules and waits until all nodes are live. */
    void await(ClusterConfig secured, Duration within);
}
