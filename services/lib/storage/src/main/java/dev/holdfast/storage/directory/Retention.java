package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides which snapshots of a guest may go. */
final class Retention {

    /** No node's name has this character. */
    private static final String UNDER_WAY = "+sending";

    private final GuestVolume volume;

    Retention(GuestVolume volume) {
        this.volume = volume;
    }

    void noteCommon(String node, String snapshot) throws IOException {
        note(node, "", snapshot);
        synchronized (volume) {
            Files.deleteIfExists(volume.layout.common().resolve(node + UNDER_WAY));
        }
    }

    void noteUnderWay(String node, String snapshot) throws IOException {
        note(node, UNDER_WAY, snapshot);
    }

    private void note(String node, String suffix, String snapshot) throws IOException {
        VolumeName.require("node", node);
        synchronized (volume) {
            Path common = Durable.createDirectory(volume.layout.common());
            Durable.replace(common.resolve(node + suffix), snapshot.getBytes(StandardCharsets.US_ASCII));
        }
    }

    List<String> retain(int keep, Set<String> alsoKeep) throws IOException {
        if (keep < 1) {
            throw new IllegalArgumentException("keep " + keep + ": the last snapshot always stays, use 1 or more");
        }
        Set<String> kept = new HashSet<>(alsoKeep);
        kept.add(volume.standby);
        List<StoredSnapshot> all = volume.store.all();
        // Rule R12: a newer snapshot that lacks files does not replace this one.
        all.reversed().stream().filter(each -> each.leftOut() == null).findFirst().ifPresent(complete -> kept.add(complete.id()));
        List<String> deleted = new ArrayList<>();
        for (StoredSnapshot old : all.subList(0, Math.max(0, all.size() - keep))) {
            if (!kept.contains(old.id()) && deleteUnlessNeeded(old.id())) {
                deleted.add(old.id());
            }
        }
        volume.images.tidy();
        return deleted;
    }

    /** In one step: a transfer may note its snapshot as common and release it at any moment. */
    private boolean deleteUnlessNeeded(String snapshot) throws IOException {
        synchronized (volume) {
            return !commonWithOthers().contains(snapshot) && volume.deleteUnlessUsed(snapshot);
        }
    }

    private Set<String> commonWithOthers() throws IOException {
        Set<String> common = new HashSet<>();
        if (Files.isDirectory(volume.layout.common())) {
            for (Path node : FileTree.children(volume.layout.common())) {
                if (!node.toString().endsWith(UNDER_WAY) || !CutReceive.hasExpired(node)) {
                    common.add(Files.readString(node).trim());
                }
            }
        }
        return common;
    }
}
