package dev.holdfast.replication;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Progress;
import dev.holdfast.storage.volume.SnapshotRequest;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports how far one transfer is, every few seconds once it has taken long. */
final class LongTransfer implements Consumer<Progress> {

    private final String guest;
    private final Owner owner;
    private final String target;
    private final Snapshot snapshot;
    private final Consumer<ReplicaReport> reports;
    private final Supplier<Duration> clock;
    private Duration next;

    /**
     * Of a transfer that begins now.
     *
     * @param clock the node's witness clock
     */
    LongTransfer(
            String guest, Owner owner, String target, Snapshot snapshot, Consumer<ReplicaReport> reports,
            Supplier<Duration> clock) {
        this.guest = guest;
        this.owner = owner;
        this.target = target;
        this.snapshot = snapshot;
        this.reports = reports;
        this.clock = clock;
        this.next = clock.get().plus(Progress.LONG);
    }

    /** The reading of a machine's disks for a snapshot is reported as a transfer to its own node. That snapshot has no id yet. */
    static SnapshotRequest.Reading ofReading(
            String guest, Owner owner, long epoch, long sequence, Consumer<ReplicaReport> reports, Supplier<Duration> clock) {
        Duration begun = clock.get();
        Snapshot snapshot = new Snapshot("", epoch, sequence, begun, owner.node(), owner.incarnation());
        LongTransfer reported = new LongTransfer(guest, owner, owner.node(), snapshot, reports, clock);
        return (bytes, total) -> reported.accept(new Progress(bytes, clock.get().minus(begun), OptionalLong.of(total)));
    }

    @Override
    public void accept(Progress progress) {
        Duration now = clock.get();
        if (now.compareTo(next) >= 0) {
            next = now.plus(Progress.LONG);
            reports.accept(new ReplicaReport.TransferUnderWay(
                    guest, owner.node(), owner.incarnation(), target, snapshot, progress.bytes(),
                    progress.total().orElse(0), progress.took(), now));
        }
    }
}
