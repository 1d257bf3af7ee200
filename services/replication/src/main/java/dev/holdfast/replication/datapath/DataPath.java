package dev.holdfast.replication.datapath;

import dev.holdfast.storage.mirror.WriteLogPlace;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a node asks of its mirror process. A call about a relay, link or session that is gone does nothing, unless it says otherwise. */
public interface DataPath {
    /** One run of a machine on this node. */
    record Run(String guest, String volume, long epoch) implements Serializable {}

    /** One generation of a mirror that this node holds for another. */
    record Session(String volume, long epoch, long generation) implements Serializable {}

    /** @param silence since anything has arrived, by session */
    record Overview(Set<Run> relays, Map<Session, Duration> silence) implements Serializable {
        public static final Overview EMPTY = new Overview(Set.of(), Map.of());
    }

    /** Waits for no disk and no link, and neither does {@link #status}. */
    Overview overview() throws IOException;

    /** Null if no relay serves that run. */
    @Nullable
    RelayStatus status(Run run) throws IOException;

    /** Serves the relay. Writes count at once, until there is a link. */
    void listen(Run run, String socketFolder, Map<String, DiskRelay.Export> exports) throws IOException;

    /** Each write waits for that link too. It fails if there is no relay. */
    void connect(Run run, LinkOrder order) throws IOException;

    /** Has the link send these files of the volume as well. */
    void includeFirmware(Run run, long generation, String live, List<String> files) throws IOException;

    /** Ends the link. Its writes go on waiting. */
    void fail(Run run, long generation, String why) throws IOException;

    /** Ends the link, and lets no write wait for it any more. Rules M2 and M11 say when. */
    void release(Run run, long generation) throws IOException;

    /** Marks the place of that snapshot in the write log of each link. Returns whether there is a link. */
    boolean cut(Run run, long sequence) throws IOException;

    /** Waits until all is durable on the link's node, and returns the blocks since its last cut. It fails if there is no link. */
    Map<String, BitSet> settle(Run run, long generation) throws IOException;

    /** Ends the relay and its links. The machine's writes wait from here on. */
    void close(Run run) throws IOException;

    /** Logs the changes of the connection that has arrived under that number. */
    void beginSession(Session session, long arrival, WriteLogPlace place) throws IOException;

    void endSession(Session session) throws IOException;

    /** Rule M8: ends the volume's sessions of runs before that epoch, and takes no more of them. False if one lives on. */
    boolean endSessionsBefore(String volume, long epoch, Duration within) throws IOException;

    /** Asks the owner of each session to go on without it. */
    void leave() throws IOException;
}
