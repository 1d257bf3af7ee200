package dev.holdfast.view.read;

import dev.holdfast.cluster.node.StatePrefix;
import dev.holdfast.encoding.Codecs;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What a command gains from running in a node's process. It still reads and writes the log with its caller's own login. */
@NullMarked
public interface WarmNode {
    String clusterId();

    /** They know the schemas in force. */
    Codecs codecs();

    /** Empty while the node has not read the state. */
    Optional<StatePrefix> state();

    /** The voters whose brokers are worth asking first. */
    List<String> liveVoters();

    /** Whether the node has read a heartbeat since the call, and the call is so young that this still shows a moving log. It may wait. */
    boolean hasJustReadHeartbeat();

    /** The brokers have accepted the caller's login. */
    void hasRead();

    /** @throws Failure if the command must not write, because its caller may run it elsewhere */
    void beforeWrite();
}
