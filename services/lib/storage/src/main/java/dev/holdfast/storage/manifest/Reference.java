package dev.holdfast.storage.manifest;

import dev.holdfast.storage.manifest.Entry.RegularFile;
import java.util.Map;
import java.util.Optional;

/** A complete tree that a new one is built from: same parts are linked, same blocks copied. */
public final class Reference {

    public static final Reference NOTHING = new Reference(null, Map.of());

    private final PartTree tree;
    private final Map<String, RegularFile> files;
    private BlockIndex index;

    public Reference(PartTree tree, Map<String, RegularFile> files) {
        this.tree = tree;
        this.files = files;
    }

    public static Reference of(Stored stored) {
        return new Reference(stored.tree(), stored.manifest().filesByPath());
    }

    /** Where a block lies. */
    public record Location(PartTree tree, RegularFile file, int block) {}

    public PartTree tree() {
        return tree;
    }

    public Optional<RegularFile> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    public boolean holds(BlockHash hash) {
        return index().holds(hash);
    }

    public Optional<Location> locate(BlockHash hash) {
        return Optional.ofNullable(index().find(tree, hash));
    }

    /** Made at the first question: most snapshots of an idle guest never ask. */
    private BlockIndex index() {
        if (index == null) {
            index = new BlockIndex(files.values());
        }
        return index;
    }
}
