package dev.holdfast.storage.directory;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.image.StandbyScrub;
import dev.holdfast.storage.image.StoreScrub;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.SnapshotName;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.mirror.WriteLogScrub;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.scrub.ScrubProgress.Position;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One pass over all that a node has stored of a volume: manifests, images and their standby files, trees, and the write log. */
final class StoredPass {
    private static final int IMAGES = 0;
    private static final int NEWEST_TREE = 1;
    private static final int OLDER_TREES = 2;
    private static final int MOST_ATTEMPTS = 10;

    private final VolumeDriver driver;
    private final GuestVolume volume;
    private final Scrub.Order order;
    private final ScrubProgress progress;
    /** Ids of the snapshots whose manifests are damaged. */
    private final Set<String> unreadable = new HashSet<>();

    private Map<String, List<Image>> images = Map.of();

    StoredPass(VolumeDriver driver, GuestVolume volume, Scrub.Order order, ScrubProgress progress) {
        this.driver = driver;
        this.volume = volume;
        this.order = order;
        this.progress = progress;
    }

    /** Goes on from where the progress says. */
    void run() throws IOException {
        checkManifests(volume.layout.snapshots());
        checkManifests(volume.layout.replicas());
        if (progress.position().stage() == IMAGES) {
            checkImages(progress.position());
            progress.reached(new Position(NEWEST_TREE, "", "", 0));
        }
        checkTrees(progress.position());
        if (order.mirror() != null) {
            new WriteLogScrub(driver, volume.layout.guest(), order.mirror(), order.pace())
                    .check()
                    .ifPresent(progress::damaged);
        }
        settleUnreadable();
    }

    private void checkManifests(Path home) throws IOException {
        for (Path folder : Files.exists(home) ? FileTree.children(home) : List.<Path>of()) {
            String id = folder.getFileName().toString();
            // Retention takes a snapshot away in one step.
            if (SnapshotName.isValid(id) && !isSound(folder.resolve(Stored.MANIFEST)) && Files.exists(folder)) {
                unreadable.add(id);
                if (!order.isOwner()) {
                    // Otherwise every transfer would be asked to build on it, and fail.
                    volume.store.forget(id);
                }
            }
        }
    }

    private boolean isSound(Path manifest) throws IOException {
        MessageDigest digest = Blocks.sha256();
        try (DirectFile file = DirectFile.open(manifest, order.pace())) {
            InputStream in = file.stream();
            for (long left = manifest.toFile().length() - Blocks.HASH; left > 0; left -= Blocks.BLOCK) {
                digest.update(in.readNBytes((int) Math.min(left, Blocks.BLOCK)));
            }
            return Arrays.equals(digest.digest(), in.readNBytes(Blocks.HASH));
        }
    }

    /** Retention does not see such a snapshot. Rule R12: it goes only once this pass has proven a newer one. */
    private void settleUnreadable() throws IOException {
        List<String> sound = progress.hasFoundDamage() ? List.of() : newestFirst();
        for (String id : unreadable) {
            boolean isReplaced = !sound.isEmpty() && SnapshotName.OLDEST_FIRST.compare(sound.getFirst(), id) > 0;
            if (isReplaced && !order.isNamed().test(id) && volume.deleteUnreadable(id)) {
                progress.healed();
            } else if (volume.store.exists(id)) {
                progress.damaged("the manifest of its snapshot " + id + " is damaged");
            }
        }
    }

    private List<String> newestFirst() throws IOException {
        return volume.store.all().reversed().stream()
                .map(StoredSnapshot::id)
                .filter(id -> !unreadable.contains(id))
                .toList();
    }

    private void checkImages(Position from) throws IOException {
        TreeMap<String, Integer> pages = new TreeMap<>();
        imagesBySnapshot().values().stream()
                .flatMap(List::stream)
                .forEach(image -> pages.merge(image.path(), image.pages().count(), Math::max));
        StandbyScrub standby = new StandbyScrub(volume.layout, volume.images, volume.liveLock, order.pace(), progress);
        for (String disk : pages.tailMap(from.file(), true).keySet()) {
            for (int page = disk.equals(from.file()) ? from.index() : 0; page < pages.get(disk); page++) {
                progress.reached(new Position(IMAGES, "", disk, page));
                checkStore(disk, page);
                standby.check(disk, page);
                order.pace().read(0);
            }
        }
    }

    /** Each further attempt reads only what the ones before did not find sound. */
    private void checkStore(String disk, int page) throws IOException {
        StoreScrub scrub = new StoreScrub(volume.layout, volume.images, page, order.pace(), progress);
        Set<BlockHash> checked = new HashSet<>(Set.of(BlockHash.HOLE));
        for (int attempt = 1; !checkStore(scrub, disk, page, checked); attempt++) {
            if (attempt == MOST_ATTEMPTS) {
                throw new IOException("the snapshots of " + disk + " go faster than they can be read");
            }
        }
    }

    private boolean checkStore(StoreScrub scrub, String disk, int page, Set<BlockHash> checked) throws IOException {
        boolean isNewest = true;
        for (List<Image> snapshot : imagesBySnapshot().values()) {
            for (Image image : snapshot) {
                if (image.path().equals(disk)
                        && checked.add(image.page(page))
                        && !scrub.check(image, () -> isNamed(image, page), isNewest)
                        && isNewest) {
                    return false;
                }
            }
            isNewest = false;
        }
        return true;
    }

    /** Whether any snapshot still has that state of the page. */
    private boolean isNamed(Image image, int page) throws IOException {
        return imagesBySnapshot().values().stream()
                .flatMap(List::stream)
                .anyMatch(each ->
                        each.path().equals(image.path()) && each.page(page).equals(image.page(page)));
    }

    /** Of the snapshots that are there now, newest first. Each manifest is read once. */
    private Map<String, List<Image>> imagesBySnapshot() throws IOException {
        Map<String, List<Image>> now = new LinkedHashMap<>();
        for (String id : newestFirst()) {
            try {
                now.put(id, images.containsKey(id) ? images.get(id) : volume.imagesOf(id));
            } catch (NoSuchFileException deleted) {
                continue;
            }
        }
        images = now;
        return now;
    }

    /** Retention spares the newest until the older ones are checked against it, and each of these for its turn. */
    private void checkTrees(Position from) throws IOException {
        List<String> ids = newestFirst();
        if (ids.isEmpty()) {
            return;
        }
        try (ReadableSnapshot newest =
                volume.read(ids.getFirst()).orElseThrow(() -> Failure.noSnapshot(ids.getFirst()))) {
            if (from.stage() == NEWEST_TREE && !tree(newest, List.of()).check(from) && !order.isOwner()) {
                volume.needsWholeCopy = true;
            }
            Path previous = newest.folder();
            for (String id : ids.subList(1, ids.size())) {
                boolean isDone =
                        from.stage() == OLDER_TREES && SnapshotName.OLDEST_FIRST.compare(id, from.snapshot()) > 0;
                try (ReadableSnapshot older = isDone ? null : volume.read(id).orElse(null)) {
                    if (older != null) {
                        tree(older, List.of(newest.folder(), previous))
                                .check(id.equals(from.snapshot()) ? from : new Position(OLDER_TREES, id, "", 0));
                        previous = older.folder();
                    }
                }
            }
        }
    }

    private TreeScrub tree(ReadableSnapshot snapshot, List<Path> checked) {
        return new TreeScrub(volume.layout, snapshot.folder(), checked, order.pace(), progress);
    }
}
