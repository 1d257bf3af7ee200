package dev.holdfast.replication;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.replication.mirror.Mirrors;
import dev.holdfast.replication.order.VolumeQueues;
import dev.holdfast.replication.transfer.ReceiveEvent;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What follows on this node when a receive ends: the report, retention, and the standby files for a failover. */
record ReceivedReplicas(
        Owner owner,
        VolumeDriver driver,
        Mirrors mirrors,
        Retention retention,
        VolumeQueues queues,
        Consumer<ReplicaReport> reports) {
    private static final Logger LOG = LoggerFactory.getLogger(ReceivedReplicas.class);

    void hear(ReceiveEvent event) {
        switch (event) {
            case ReceiveEvent.Stored stored -> onStored(stored);
            case ReceiveEvent.Kept kept -> {
                LOG.warn(
                        "the replica of {} was newer than what epoch {} began with on {}: it is kept as {}",
                        kept.hello().guest(),
                        kept.hello().epoch(),
                        kept.hello().source(),
                        kept.aside().name());
                new FoundBranches(owner, driver, reports).tell(kept.hello().volume(), kept.aside());
            }
            case ReceiveEvent.Answered answered -> retention.onTarget(answered.guest(), answered.volume());
            case ReceiveEvent.Refused refused ->
                LOG.info(
                        "refused to receive from {}: {}",
                        refused.from(),
                        refused.refusal().detail());
            case ReceiveEvent.Failed failed -> {
                LOG.info(
                        "receive of {} from {} failed: {}",
                        failed.hello().guest(),
                        failed.hello().source(),
                        failed.detail());
                if (failed.cause() == ReceiveEvent.Cause.NO_SPACE) {
                    mirrors.makeRoom(failed.hello());
                    retention.onTarget(failed.hello().guest(), failed.hello().volume());
                }
            }
            case ReceiveEvent.Progress _ -> {}
        }
    }

    private void onStored(ReceiveEvent.Stored stored) {
        reports.accept(new ReplicaReport.Replicated(
                stored.hello().guest(),
                owner.node(),
                owner.incarnation(),
                stored.snapshot().snapshot(),
                stored.bytes(),
                stored.took(),
                stored.base().orElse(null)));
        mirrors.stored(stored.hello(), stored.snapshot().snapshot());
        try {
            queues.add(stored.hello().volume(), () -> standBy(stored.hello().volume()));
        } catch (RejectedExecutionException closed) {
            // The next replica does it, or the promotion.
        }
    }

    private void standBy(String volume) {
        try {
            driver.standBy(volume);
        } catch (IOException failed) {
            LOG.warn("a failover of {} to this node has to copy its disks first: {}", volume, Failure.describe(failed));
        }
    }
}
