package dev.holdfast.storage.manifest;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.spill.SpillList;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a snapshot holds.
 *
 * @param guest whose volume
 * @param snapshot its identity
 * @param form what it keeps of the volume
 * @param entries every name, parents before children, the volume itself first
 */
public record Manifest(String guest, Snapshot snapshot, Form form, List<Entry> entries) {

    /** An extended attribute of the volume itself. No release reads such a name from a file or gives it to one, so all can carry it. */
    private static final String LEFT_OUT = "holdfast.left-out";

    public Manifest {
        entries = entries instanceof SpillList ? entries : List.copyOf(entries);
    }

    /** The entry of the volume itself, for a snapshot that lacks what that sentence names. {@link Form#PLAIN} does not keep it. */
    public static Entry incomplete(Entry.Directory top, String leftOut) {
        Attributes plain = top.attributes();
        Map<String, String> extended = new TreeMap<>(plain.extended());
        extended.put(LEFT_OUT, Names.of(leftOut.getBytes(StandardCharsets.UTF_8)));
        return new Entry.Directory(top.path(), new Attributes(plain.mode(), plain.user(), plain.group(), plain.mtime(), extended));
    }

    private String leftOut() {
        String bytes = entries.getFirst() instanceof Entry.Directory top ? top.attributes().extended().get(LEFT_OUT) : null;
        return bytes == null ? null : new String(Names.bytes(bytes), StandardCharsets.UTF_8);
    }

    public Stream<RegularFile> files() {
        return entries.stream().filter(RegularFile.class::isInstance).map(RegularFile.class::cast);
    }

    public List<Entry.Image> images() {
        return entries.stream().filter(Entry.Image.class::isInstance).map(Entry.Image.class::cast).toList();
    }

    /** An empty one if it has none of that name. */
    public Entry.Image image(String path) {
        return images().stream().filter(image -> image.path().equals(path)).findFirst().orElse(Entry.Image.empty(path));
    }

    public StoredSnapshot summary() {
        long bytes = 0;
        int files = 0;
        for (Entry entry : entries) {
            bytes += entry instanceof RegularFile file ? file.dataBytes() : entry instanceof Entry.Image image ? image.dataBytes() : 0;
            files += entry instanceof RegularFile || entry instanceof Entry.Image ? 1 : 0;
        }
        return new StoredSnapshot(snapshot, bytes, OptionalInt.of(files), leftOut());
    }

    /** What takes room: sizes, without holes and images. */
    public long treeBytes() {
        return files().mapToLong(RegularFile::dataBytes).sum();
    }
}
