package dev.holdfast.replication;

import static dev.holdfast.replication.ModelNode.GUEST;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.WriteLog;
import dev.holdfast.storage.promotion.SnapshotSequence;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run of the model's VM. It plays the relay too, which hands each write to the product's write log on the mirror's node. */
@NullMarked
final class ModelRun {

    /** The open write log of a mirror. */
    private record Link(ModelNode node, WriteLog log) {}

    final StartGuest start;
    final ModelNode node;
    final ModelVm vm;

    private @Nullable Link link;
    private long generation;
    private long lastCut;

    ModelRun(StartGuest start, ModelNode node) {
        this.start = start;
        this.node = node;
        this.vm = new ModelVm(node.layout.live());
    }

    Runner runner() {
        return new Runner(start.node(), start.incarnation(), start.epoch());
    }

    void write(int block, long tag) throws IOException {
        vm.write(ModelDisk.NAME, block, tag);
        DataInputStream bytes = new DataInputStream(new ByteArrayInputStream(ModelDisk.block(tag)));
        send(new Change().set(Change.Kind.WRITE, ModelDisk.NAME, (long) block * Blocks.BLOCK, Blocks.BLOCK, bytes));
    }

    private void send(Change change) throws IOException {
        if (link != null) {
            link.log().append(change);
            link.log().sync();
        }
    }

    /** Empty if it was dropped. */
    Optional<Snapshot> snapshot(Duration now, @Nullable String command) throws IOException {
        long sequence = new SnapshotSequence(node.driver, GUEST, start.epoch()).next(node.cluster.guest(GUEST));
        // As the product's link does: a snapshot that was dropped leaves its cut to the next one.
        if (sequence > lastCut) {
            send(new Change().set(Change.Kind.CUT, sequence));
            lastCut = sequence;
        }
        SnapshotRequest request = new SnapshotRequest(
                GUEST,
                start.epoch(),
                sequence,
                node.name(),
                start.incarnation(),
                () -> now,
                _ -> () -> true,
                Duration.ofHours(1),
                vm);
        SnapshotOutcome outcome = node.driver.snapshot(request);
        if (outcome instanceof SnapshotOutcome.Dropped dropped) {
            node.report(new ReplicaReport.SnapshotDropped(
                    GUEST, node.name(), start.incarnation(), start.epoch(), 0, dropped.detail(), null, command));
            return Optional.empty();
        }
        Snapshot snapshot = ((SnapshotOutcome.Taken) outcome).snapshot().snapshot();
        node.report(new ReplicaReport.SnapshotTaken(
                GUEST, node.name(), start.incarnation(), snapshot, 0, false, 0, null, null, command));
        node.retainOwnSnapshots();
        return Optional.of(snapshot);
    }

    Optional<ModelNode> mirror() {
        return Optional.ofNullable(link).map(Link::node);
    }

    long generation() {
        return generation;
    }

    void beginMirror(ModelNode target) throws IOException {
        link = new Link(target, target.mirrors.begin(start.epoch(), ++generation));
        lastCut = 0;
        report(Mirror.Stage.SYNCING, target.name(), null, null);
    }

    void mirrorIsInSync(Snapshot base) {
        report(Mirror.Stage.IN_SYNC, mirror().orElseThrow().name(), base, null);
    }

    /** @param stage LOST, or OFF if no mirror is wanted */
    void endMirror(Mirror.Stage stage) throws IOException {
        String target = mirror().map(ModelNode::name).orElse(null);
        closeLink();
        report(stage, target, null, stage == Mirror.Stage.LOST ? "its link has ended" : null);
    }

    void closeLink() throws IOException {
        if (link != null) {
            link.log().close();
            link = null;
        }
    }

    private void report(Mirror.Stage stage, @Nullable String target, @Nullable Snapshot base, @Nullable String reason) {
        Mirror mirror = new Mirror(start.epoch(), generation, stage, target, base, reason, 0);
        node.report(new ReplicaReport.MirrorReport(GUEST, node.name(), start.incarnation(), mirror));
    }
}
