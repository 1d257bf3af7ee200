package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Snap;
import dev.holdfast.storage.zfs.command.ZfsStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says what a dataset that stands still holds beyond a snapshot of its own.
 *
 * <p>An increment between two states that are the same has a first and a last record and nothing between them. Anything
 * else counts as a difference, be it no more than a timestamp: what is not known to be the same is kept.
 */
final class Comparison {

    /** Name of the snapshot that is compared with, and destroyed then. */
    static final String CHECK = "hf-check";

    /**
     * Bytes of a record (dmu_replay_record in OpenZFS' zfs_ioctl.h), the same in every version. The first may have a
     * payload, such as the wrapped key of a raw stream; its second word says how long it is, in the sender's byte order.
     */
    private static final int RECORD = 312;

    private static final Duration END = Duration.ofSeconds(30);

    private final GuestDatasets datasets;

    Comparison(GuestDatasets datasets) {
        this.datasets = datasets;
    }

    /** With the children of both: one that the snapshot has and live has not, or the reverse, is a difference. */
    Divergence of(GuestState state, Dataset live, Snap since) throws IOException {
        datasets.mounts.syncLive(state, live);
        Map<String, Snap> before = state.tree(since).stream().collect(Collectors.toMap(Snap::dataset, each -> each));
        List<Dataset> now = state.tree(live);
        boolean same = now.size() == before.size();
        long bytes = 0;
        for (Dataset each : now) {
            Optional<Snap> known = Optional.ofNullable(before.get(each.name()));
            long differing = known.isPresent() ? difference(each, known.get()) : each.bytes("referenced");
            same &= known.isPresent() && differing == 0;
            bytes += differing;
        }
        return new Divergence(since.identity().map(Identity::takenAt), bytes, same);
    }

    /** Whether nothing was written to the snapshot's dataset since. */
    boolean isUntouched(GuestState state, Snap since) throws IOException {
        Dataset dataset = state.partOf(since);
        Optional<Snap> left = state.snapshotNamed(dataset.name() + "@" + CHECK);
        if (left.isPresent()) {
            datasets.destroy(left.get());
        }
        return difference(dataset, since) == 0;
    }

    private long difference(Dataset dataset, Snap since) throws IOException {
        String check = dataset.name() + "@" + CHECK;
        datasets.zfs().run(List.of("zfs", "snapshot", check));
        try {
            long bytes = countBeyondEnds(dataset, since, check);
            // What ZFS counts may be nothing where something differs all the same, a timestamp for example.
            return bytes == 0 ? 0 : Math.max(1, bytes(dataset, since, bytes));
        } finally {
            datasets.destroy(check);
        }
    }

    private long countBeyondEnds(Dataset dataset, Snap since, String check) throws IOException {
        List<String> command = new ArrayList<>(List.of("zfs", "send"));
        if (dataset.isEncrypted()) {
            // Not raw it needs the key, and may report damage where there is none (openzfs/zfs issue 12014).
            command.add("-w");
        }
        command.addAll(List.of("-i", "@" + since.name(), check));
        try (ZfsStream sending = datasets.zfs().start(command)) {
            sending.input().close();
            byte[] first = sending.output().readNBytes(RECORD);
            if (first.length < RECORD) {
                sending.finish(END);
                throw new IOException("the stream of " + check + " ends in its first record");
            }
            long ends = 2L * RECORD + ByteBuffer.wrap(first).order(ByteOrder.nativeOrder()).getInt(Integer.BYTES);
            long beyond = RECORD + count(sending.output(), ends - RECORD) - ends;
            if (!datasets.can().written() || beyond <= 0) {
                sending.finish(END);
            }
            return beyond;
        }
    }

    /** To the end; but no further than it takes to know that there is something, where ZFS counts the rest itself. */
    private long count(InputStream stream, long nothing) throws IOException {
        byte[] buffer = new byte[64 * 1024];
        long bytes = 0;
        for (int read = stream.read(buffer); read >= 0; read = stream.read(buffer)) {
            bytes += read;
            if (datasets.can().written() && bytes > nothing) {
                return bytes;
            }
        }
        return bytes;
    }

    private long bytes(Dataset live, Snap since, long counted) throws IOException {
        if (!datasets.can().written()) {
            return counted;
        }
        return Long.parseLong(datasets.zfs()
                .run(List.of("zfs", "get", "-Hp", "-o", "value", "written@" + since.name(), live.name()))
                .getFirst());
    }
}
