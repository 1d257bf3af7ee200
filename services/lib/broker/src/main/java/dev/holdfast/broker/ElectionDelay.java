package dev.holdfast.broker;

import java.time.Duration;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.snapshot.SnapshotReader;

/**
 * Makes this voter late for one election, so that the other one wins it.
 *
 * <p>Kafka cannot be asked for a certain controller. One that resigns ranks its successors by their offsets, and then by their ids
 * ({@code LeaderState.nonLeaderVotersByDescendingFetchOffset}). The first stands at once, the second after half of {@code
 * controller.quorum.election.backoff.max.ms}. So the role would only ever pass between the two lowest ids. Listeners hear of a new
 * epoch in the quorum's own thread, before the candidate asks for votes: a pause there is a slow network to Raft, and no more.
 */
final class ElectionDelay implements RaftClient.Listener<ApiMessageAndVersion> {

    /** Longer than the second successor takes to win, shorter than the session of a broker. */
    private static final Duration LATE = Duration.ofMillis(400);

    private final int epoch;
    private volatile boolean over;
    private volatile BatchReader<ApiMessageAndVersion> unread;

    /** @param epoch of the controller that is to resign */
    ElectionDelay(int epoch) {
        this.epoch = epoch;
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch next) {
        if (over || next.epoch() <= epoch) {
            return;
        }
        over = true;
        if (next.leaderId().isEmpty()) {
            try {
                Thread.sleep(LATE);
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** While one reader is open, Kafka sends no more records. */
    @Override
    public void handleCommit(BatchReader<ApiMessageAndVersion> reader) {
        unread = reader;
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<ApiMessageAndVersion> reader) {
        reader.close();
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<ApiMessageAndVersion> reader) {
        reader.close();
    }

    /** No election is late from now on. */
    void end() {
        over = true;
        BatchReader<ApiMessageAndVersion> open = unread;
        if (open != null) {
            open.close();
        }
    }
}
