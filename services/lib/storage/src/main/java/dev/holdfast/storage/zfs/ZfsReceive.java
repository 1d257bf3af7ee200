package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.ReceiveOutcome.Failed;
import dev.holdfast.storage.volume.ReceiveOutcome.Reason;
import dev.holdfast.storage.volume.ReceiveOutcome.Stored;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.StreamFailed;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import dev.holdfast.storage.zfs.command.ZfsStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives one increment.
 *
 * <p>It goes into the replica if that ends in the base, untouched. Otherwise the replica is made anew from the base,
 * wherever that is, and whatever is in the way is kept under another name. A full copy goes into a dataset of its own
 * until it is complete. A received snapshot counts once its identity is set.
 *
 * <p>A volume with children comes as one stream after the other, its own first. One that was cut begins anew from the
 * same base: what had arrived of it is dropped.
 */
final class ZfsReceive {

    private static final Logger LOG = LoggerFactory.getLogger(ZfsReceive.class);

    /** A receive ends with one sync of the pool. */
    private static final Duration END = Duration.ofMinutes(2);

    private final GuestDatasets datasets;
    private final InputStream stream;
    private final Steps steps;
    private long bytes;
    /** Features that the stream needs of the pool. */
    private List<String> needed = List.of();
    /** Whether any dataset that arrived is. */
    private boolean encrypted;

    ZfsReceive(GuestDatasets datasets, InputStream stream, Steps steps) {
        this.datasets = datasets;
        this.stream = stream;
        this.steps = steps;
    }

    ReceiveOutcome receive(long greatestEpoch) {
        try {
            steps.reached(Steps.Step.RECEIVE_STARTED);
            // First, for the owner is still getting its stream ready.
            GuestState state = settled();
            StreamHead head = StreamHead.readFrom(stream);
            if (!head.guest().equals(datasets.guest)) {
                return new Failed(Reason.INVALID, "the stream is of guest '" + head.guest() + "'");
            }
            if (head.identity().epoch() > greatestEpoch) {
                return Failed.ofLaterEpoch(head.identity().epoch(), greatestEpoch);
            }
            ReceiveOutcome outcome = receive(state, head);
            return outcome instanceof Stored stored && encrypted ? withKeys(stored) : outcome;
        } catch (StreamFailed e) {
            return new Failed(Reason.CUT, Failure.describe(e));
        } catch (StreamHead.Invalid e) {
            return new Failed(Reason.INVALID, Failure.describe(e));
        } catch (ZfsFailed e) {
            Reason reason = reason(e);
            if (reason == Reason.NO_SPACE) {
                makeRoom();
            }
            String remedy = new Remedy(datasets.zfs(), datasets.container()).of(e, needed);
            return new Failed(reason, Failure.describe(e) + remedy);
        } catch (IOException e) {
            return new Failed(Reason.IO, Failure.describe(e));
        }
    }

    /** What came of the stream is kept to go on from; on a full pool that would keep the replica from being promoted. */
    private void makeRoom() {
        try {
            Tidying.abortPartial(datasets, datasets.state());
        } catch (IOException left) {
            LOG.warn("cannot remove the partial transfer of {} from the full pool: {}", datasets.guest, left.getMessage());
        }
    }

    private ReceiveOutcome receive(GuestState settled, StreamHead head) throws IOException {
        GuestState state = settled;
        Optional<Snap> present = state.find(head.guid());
        if (present.isPresent()) {
            encrypted = state.tree(present.get()).stream().map(state::partOf).anyMatch(Dataset::isEncrypted);
            return new Stored(present.get().stored(), 0);
        }
        steps.reached(Steps.Step.MANIFEST_READ);
        if (head.kind() == StreamHead.Kind.REST) {
            return resume(state, head);
        }
        state = Tidying.abortPartial(datasets, state);
        if (head.base().isEmpty()) {
            datasets.zfs().run(intent(head));
            return into(GuestDatasets.INCOMING, head);
        }
        Optional<Snap> base = state.find(head.base().get());
        if (base.isEmpty()) {
            return new Failed(Reason.NO_BASE, "snapshot " + head.base().get() + " is not here");
        }
        Optional<String> without = new ReplicaEnd(datasets).becomes(state, base.get(), head.children());
        if (without.isPresent()) {
            return new Failed(Reason.NO_BASE, without.get());
        }
        datasets.zfs().run(intent(head));
        return into(GuestDatasets.REPLICA, head);
    }

    /** The guest's datasets, with whatever an earlier receive left finished or out of the way. */
    private GuestState settled() throws IOException {
        datasets.lock.lock();
        try {
            GuestState state = datasets.state();
            if (!state.exists()) {
                datasets.createContainer();
                return state;
            }
            return Tidying.afterReceive(datasets, state);
        } finally {
            datasets.lock.unlock();
        }
    }

    private List<String> intent(StreamHead head) {
        return List.of(
                "zfs", "set", GuestState.RECEIVING + "=" + ReceiveIntent.of(head).encode(), datasets.container());
    }

    private ReceiveOutcome resume(GuestState state, StreamHead head) throws IOException {
        boolean expected = ReceiveIntent.of(state).filter(ReceiveIntent.of(head)::equals).isPresent();
        Optional<Dataset> partial = Tidying.partial(state);
        if (!expected || partial.isEmpty()) {
            return new Failed(Reason.NO_BASE, "there is no partial transfer of snapshot " + head.guid() + " to resume");
        }
        boolean full = partial.get().name().equals(datasets.named(GuestDatasets.INCOMING));
        try {
            return into(full ? GuestDatasets.INCOMING : GuestDatasets.REPLICA, head);
        } catch (ZfsFailed failed) {
            if (reason(failed) != Reason.BUSY) {
                // It would be refused again for ever, with everything that comes after it.
                Tidying.abortPartial(datasets, datasets.state());
            }
            throw failed;
        }
    }

    private ReceiveOutcome into(String part, StreamHead head) throws IOException {
        String name = head.identity().name();
        try {
            if (head.kind() == StreamHead.Kind.TREE) {
                List<StreamHead.Part> children = head.children();
                pump(command(part, name, false), new Frames.Reader(stream, false));
                for (int i = 0; i < children.size(); i++) {
                    boolean last = i == children.size() - 1;
                    String child = part + "/" + children.get(i).child().path();
                    pump(command(child, name, false), new Frames.Reader(stream, last));
                }
            } else {
                pump(command(part, name, datasets.can().resumeTokens()), stream);
            }
        } catch (ZfsFailed failed) {
            if (reason(failed) == Reason.CHANGED) {
                return putChangedAside(failed);
            }
            throw failed;
        }
        steps.reached(Steps.Step.TREE_SYNCED);
        return complete(part, datasets.named(part) + "@" + name, head);
    }

    /** Not mounted, and never forced: a forced receive destroys what is in its way. */
    private List<String> command(String part, String snapshot, boolean resumable) {
        List<String> command = new ArrayList<>(List.of("zfs", "receive"));
        if (resumable) {
            command.add("-s");
        }
        command.addAll(List.of("-u", datasets.named(part) + "@" + snapshot));
        return command;
    }

    /**
     * Hands the stream to the command, always one buffer behind: what carried the stream may have a checksum at its
     * end, and it is asked before ZFS sees the end.
     */
    private void pump(List<String> command, InputStream from) throws IOException {
        try (ZfsStream receiving = datasets.zfs().start(command)) {
            byte[] held = new byte[256 * 1024];
            byte[] next = new byte[256 * 1024];
            int heldBytes = read(from, held);
            if (StreamNeeds.isPackage(held, heldBytes)) {
                // No node sends one. It could set mountpoint, setuid or sharenfs here.
                throw new StreamHead.Invalid("it carries properties of datasets (zfs send -p or -R), which no replica takes");
            }
            needed = StreamNeeds.of(held, heldBytes);
            try {
                while (heldBytes > 0) {
                    int nextBytes = read(from, next);
                    write(receiving, held, heldBytes);
                    byte[] free = held;
                    held = next;
                    next = free;
                    heldBytes = nextBytes;
                }
                receiving.input().close();
            } catch (RefusedBytes refused) {
                receiving.finish(END);
                throw new StreamHead.Invalid("bytes after its end");
            }
            receiving.finish(END);
        }
    }

    private int read(InputStream from, byte[] buffer) throws IOException {
        try {
            int read = from.readNBytes(buffer, 0, buffer.length);
            bytes += read;
            return read;
        } catch (StreamHead.Invalid e) {
            throw e;
        } catch (IOException e) {
            throw new StreamFailed(e);
        }
    }

    /** The command reads no more; its exit says why. */
    private static final class RefusedBytes extends IOException {}

    private void write(ZfsStream receiving, byte[] buffer, int length) throws IOException {
        OutputStream input = receiving.input();
        try {
            input.write(buffer, 0, length);
            input.flush();
        } catch (IOException broken) {
            throw new RefusedBytes();
        }
        steps.reached(Steps.Step.PART_WRITTEN);
    }

    private ReceiveOutcome complete(String part, String snapshot, StreamHead head) throws IOException {
        datasets.lock.lock();
        try {
            GuestState state = datasets.state();
            for (Map.Entry<String, String> expected : expected(part, head).entrySet()) {
                String guid = state.snapshotNamed(expected.getKey()).map(Snap::guid).orElse("none");
                if (!guid.equals(expected.getValue())) {
                    return new Failed(
                            Reason.INVALID,
                            "the stream brought snapshot " + guid + " but its header says " + expected.getValue());
                }
            }
            encrypted = state.part(part).map(state::tree).orElse(List.of()).stream().anyMatch(Dataset::isEncrypted);
            List<Child> children = ReceiveIntent.of(head).children();
            datasets.identify(snapshot, head.identity(), children);
            steps.reached(Steps.Step.MANIFEST_SYNCED);
            if (part.equals(GuestDatasets.INCOMING)) {
                datasets.becomeReplica(state, GuestDatasets.INCOMING);
            }
            steps.reached(Steps.Step.SNAPSHOT_RENAMED);
            StoredSnapshot stored =
                    state.stored(state.snapshotNamed(snapshot).orElseThrow(), head.identity(), children);
            return new Stored(stored, bytes);
        } finally {
            datasets.lock.unlock();
        }
    }

    /** Now, and not when its owner is gone and the guest waits for it, is there time to find a key. */
    private Stored withKeys(Stored stored) throws IOException {
        GuestState state = datasets.state();
        Optional<String> missing = state.find(stored.snapshot().id())
                .flatMap(snapshot -> datasets.keys.missing(state.tree(snapshot).stream().map(state::partOf).toList()));
        return new Stored(stored.snapshot(), stored.bytes(), missing);
    }

    /** GUIDs of the snapshots that must have come, by their names. */
    private Map<String, String> expected(String part, StreamHead head) {
        String name = "@" + head.identity().name();
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put(datasets.named(part) + name, head.guid());
        head.children().forEach(each -> expected.put(
                datasets.named(part) + "/" + each.child().path() + name, each.child().guid()));
        return expected;
    }

    private ReceiveOutcome putChangedAside(ZfsFailed failed) throws IOException {
        datasets.lock.lock();
        try {
            GuestState state = datasets.state();
            Dataset replica = state.part(GuestDatasets.REPLICA).orElseThrow(() -> failed);
            Snap base = state.completeHead(replica).orElseThrow(() -> failed);
            Identity since = base.identity().orElseThrow();
            Aside aside = new Asides(datasets)
                    .addChanged(state, replica, since.epoch(), Optional.of(since.takenAt()));
            GuestState renamed = datasets.state();
            datasets.forkReplica(renamed, renamed.find(base.guid()).orElseThrow(() -> failed));
            return new Failed(
                    Reason.CHANGED,
                    "the replica was changed outside Holdfast since " + base.stored().snapshot() + ", which is kept aside as "
                            + aside.name() + "; " + failed.getMessage());
        } finally {
            datasets.lock.unlock();
        }
    }

    static Reason reason(ZfsFailed failed) {
        if (failed.saysAny("out of space", "No space left", "quota exceeded")) {
            return Reason.NO_SPACE;
        }
        if (failed.says("has been modified")) {
            return Reason.CHANGED;
        }
        if (failed.says("does not match incremental source")) {
            return Reason.NO_BASE;
        }
        if (failed.says("busy")) {
            return Reason.BUSY;
        }
        boolean damaged = failed.saysAny("invalid", "incomplete", "checksum", "failed to read from stream");
        return damaged ? Reason.INVALID : Reason.IO;
    }
}
