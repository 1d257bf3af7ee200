package dev.holdfast.storage.directory;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.image.LiveComparison;
import dev.holdfast.storage.image.LiveComparison.Difference;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.scrub.ScrubProgress.Position;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * One pass over the live disks of a machine, against the snapshot that its mirror and its replicas build on.
 *
 * <p>A block that differs was written since that snapshot, or has rotted. QEMU knows which, and says so at the next snapshot: it
 * lets all writes end, and copies exactly the blocks that were written. So a difference is rot only if a snapshot of the same run,
 * begun after the block was read, has not taken it. This asks QEMU nothing, and holds up no write. Of a machine that is off, its
 * {@link ChangeNotes} say the same at once.
 */
final class LivePass implements Closeable {
    /** Differences that wait for a snapshot; then the pass waits too. */
    private static final int MOST_OPEN = 65_536;

    /** The differences in one page. The snapshot of that epoch and sequence decides on them, or a later one of the epoch. */
    private record Open(Position page, List<Difference> differences, long epoch, long sequence) {}

    private final GuestVolume volume;
    private final ScrubProgress progress;
    private final LiveComparison comparison;
    private final Deque<Open> open = new ArrayDeque<>();
    private Position next;
    private boolean isReviewed;
    private Snapshot base;
    private List<Image> disks = List.of();

    private LivePass(GuestVolume volume, ScrubProgress progress) {
        this.volume = volume;
        this.progress = progress;
        this.comparison = new LiveComparison(volume.layout, volume.images);
        this.next = progress.position();
    }

    /** Goes on from where the progress says; empty while a snapshot is being taken. */
    static Optional<LivePass> resume(GuestVolume volume, ScrubProgress progress) {
        if (!volume.liveLock.tryLock()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new LivePass(volume, progress));
        } finally {
            volume.liveLock.unlock();
        }
    }

    /** Returns whether the pass is over; if not, it waits for a snapshot. */
    boolean run(Pace pace) throws IOException {
        if (!isReviewed) {
            findBase();
            for (Image disk : disks) {
                comparison.review(disk, pace).ifPresent(progress::damaged);
            }
            isReviewed = true;
        }
        while (true) {
            findBase();
            decide(pace);
            // What is open is lost with this process.
            progress.reached(open.isEmpty() ? next : open.getFirst().page());
            Optional<Image> disk = nextDisk();
            if (disk.isEmpty()) {
                return open.isEmpty() && !disks.isEmpty();
            }
            if (open.stream().mapToInt(each -> each.differences().size()).sum() > MOST_OPEN
                    || !compare(disk.get(), pace)) {
                return false;
            }
            pace.read(0);
        }
    }

    private void findBase() throws IOException {
        Snapshot newest = volume.store.newest().map(StoredSnapshot::snapshot).orElse(null);
        if (newest != null && !newest.equals(base)) {
            disks = volume.imagesOf(newest.id()).stream()
                    .sorted(Comparator.comparing(Image::path))
                    .toList();
            base = newest;
        }
    }

    private Optional<Image> nextDisk() {
        return disks.stream()
                .filter(disk -> disk.path().equals(next.file())
                        ? next.index() < disk.pages().count()
                        : disk.path().compareTo(next.file()) > 0 && disk.pages().count() > 0)
                .findFirst();
    }

    /** False if the page cannot be compared now. */
    private boolean compare(Image disk, Pace pace) throws IOException {
        Position page = new Position(0, "", disk.path(), disk.path().equals(next.file()) ? next.index() : 0);
        Optional<List<Difference>> found = Files.exists(volume.layout.live().resolve(disk.path()))
                ? comparison.compare(disk, page.index(), pace)
                : Optional.empty();
        if (found.isEmpty()) {
            return false;
        }
        if (!found.get().isEmpty() && !decideByNotes(disk, found.get(), pace)) {
            // In this order. One that is under way may have begun before the blocks were read.
            int later = volume.liveLock.isLocked() ? 2 : 1;
            Snapshot newest =
                    volume.store.newest().map(StoredSnapshot::snapshot).orElse(base);
            open.add(new Open(page, found.get(), base.epoch(), newest.sequence() + later));
        }
        next = new Position(0, "", disk.path(), page.index() + 1);
        return true;
    }

    /** A note that is valid after the blocks were read says that nobody wrote before. */
    private boolean decideByNotes(Image disk, List<Difference> differences, Pace pace) throws IOException {
        BitSet changed = new ChangeNotes(volume.layout).read(disk.path()).get(ImageWork.markOf(base));
        if (changed != null) {
            confirm(
                    disk,
                    differences.stream()
                            .filter(each -> !changed.get(each.block()))
                            .toList(),
                    pace);
        }
        return changed != null;
    }

    private void decide(Pace pace) throws IOException {
        while (!open.isEmpty()) {
            Open first = open.getFirst();
            if (base.epoch() != first.epoch()) {
                // The run has ended, and QEMU's word with it.
                next = first.page();
                open.clear();
                return;
            }
            if (base.sequence() < first.sequence()
                    || Files.notExists(volume.layout.snapshots().resolve(base.id()))) {
                return;
            }
            for (Image disk : disks) {
                if (disk.path().equals(first.page().file())) {
                    confirm(disk, first.differences(), pace);
                }
            }
            open.removeFirst();
        }
    }

    private void confirm(Image disk, List<Difference> differences, Pace pace) throws IOException {
        for (Difference difference : differences) {
            if (!comparison.wasWritten(difference)) {
                comparison.confirm(difference, disk, pace).ifPresent(progress::damaged);
            }
        }
    }

    @Override
    public void close() {
        comparison.close();
    }
}
