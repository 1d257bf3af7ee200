package dev.holdfast.storage.manifest;

import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.spill.KeyIndex;
import java.util.List;
import java.util.Optional;

/** A complete tree that a new one is built from: same parts are linked, same blocks copied. */
public final class Reference {

    public static final Reference NOTHING = new Reference(null, List.of());

    private final PartTree tree;
    private final List<Entry> entries;
    private final KeyIndex<Entry> paths;
    private BlockIndex index;

    public Reference(PartTree tree, List<Entry> entries) {
        this.tree = tree;
        this.entries = entries;
        this.paths = new KeyIndex<>(entries, Entry::path);
    }

    public static Reference of(Stored stored) {
        return new Reference(stored.tree(), stored.manifest().entries());
    }

    /** Where a block lies. */
    public record Location(PartTree tree, RegularFile file, int block) {}

    /** Builds the index of paths now, so that no later question has to wait for that. */
    public void prepare() {
        entry("/");
    }

    public PartTree tree() {
        return tree;
    }

    public Optional<RegularFile> file(String path) {
        return entry(path).filter(RegularFile.class::isInstance).map(RegularFile.class::cast);
    }

    public Optional<Entry> entry(String path) {
        int place = entries.isEmpty() ? -1 : paths.indexOf(path);
        return place < 0 ? Optional.empty() : Optional.of(entries.get(place));
    }

    public boolean holds(BlockHash hash) {
        return !entries.isEmpty() && index().holds(hash);
    }

    public Optional<Location> locate(BlockHash hash) {
        return entries.isEmpty() ? Optional.empty() : Optional.ofNullable(index().find(tree, hash));
    }

    /** Made at the first question: most snapshots of an idle guest never ask. */
    private BlockIndex index() {
        if (index == null) {
            index = new BlockIndex(entries);
        }
        return index;
    }
}
