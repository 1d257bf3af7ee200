package dev.holdfast.core.message;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the node that has taken over holds beside a guest's live volume, and which backups the old cluster had made.
 *
 * @param newest the newest snapshot on that node; null if it has none
 * @param backups oldest first
 */
@NullMarked
public record Inheritance(
        @Nullable Snapshot newest, List<NamedSnapshot> snapshots, List<Branch> branches, List<Backup> backups) {

    /** A branch on that node, with the bytes that only it holds. */
    public record Branch(String aside, long bytes) {}

    public Inheritance {
        snapshots = List.copyOf(snapshots);
        branches = List.copyOf(branches);
        backups = List.copyOf(backups);
    }
}
