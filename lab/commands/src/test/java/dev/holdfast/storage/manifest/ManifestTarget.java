package dev.holdfast.storage.manifest;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.lab.fuzz.FuzzTarget;
import dev.holdfast.storage.spill.PagedFile;
import dev.holdfast.storage.spill.Spill;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The manifest of another node's snapshot, with a true checksum. */
@NullMarked
public final class ManifestTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        Attributes attributes = new Attributes(0644, 1, 1, 1, Map.of("user.a", "b"));
        byte[] hash = Blocks.sha256().digest();
        List<Entry> plain = List.of(
                new Entry.Directory("", 0755, 1),
                new Entry.RegularFile("f", 0644, 1, 1, new BlockHashes(hash)),
                new Entry.SymbolicLink("l", "f"));
        List<Entry> complete = new ArrayList<>(plain);
        complete.addAll(List.of(
                new Entry.HardLink("h", "f"),
                new Entry.Pipe("p", attributes),
                new Entry.Image("disk", attributes, 1, 1, new BlockHashes(hash))));
        return List.of(withoutChecksum(Form.PLAIN, plain), withoutChecksum(Form.COMPLETE, complete));
    }

    private static byte[] withoutChecksum(Form form, List<Entry> entries) {
        Snapshot snapshot = new Snapshot(
                SnapshotName.derive("db", 1, 1, form, entries), 1, 1, Duration.ZERO, "a", new Incarnation(1, 1));
        byte[] bytes = ManifestFormat.encode(new Manifest("db", snapshot, form, entries));
        return Arrays.copyOf(bytes, bytes.length - Blocks.HASH);
    }

    @Override
    public void parse(byte[] input, Path folder) throws IOException {
        try {
            Spill.within(folder, () -> {
                PagedFile bytes = new PagedFile(Spill.current());
                bytes.output().write(input);
                bytes.output().write(Blocks.sha256().digest(input));
                return ManifestReader.received(bytes).summary();
            });
        } catch (InvalidManifest _) {
            // Refused.
        }
    }
}
