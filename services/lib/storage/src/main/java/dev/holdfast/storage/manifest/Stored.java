package dev.holdfast.storage.manifest;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.volume.Steps;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A snapshot in its directory.
 *
 * @param folder the directory, under its own name
 */
public record Stored(Path folder, Manifest manifest) {

    public static final String MANIFEST = "manifest";

    public PartTree tree() {
        return new PartTree(folder.resolve("tree"));
    }

    /** Those of the manifest, for a caller that is not {@link dev.holdfast.storage.spill.Spill#within} a piece of work. */
    public List<Entry.Image> images() throws IOException {
        try {
            return manifest.images();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** @throws IOException if there is no manifest or it is damaged */
    public static Stored open(Path folder) throws IOException {
        Path manifest = folder.resolve(MANIFEST);
        if (Files.size(manifest) > ManifestFormat.MAX_BYTES) {
            throw new InvalidManifest("manifest " + manifest + ": larger than " + ManifestFormat.MAX_BYTES + " bytes");
        }
        Stored stored = new Stored(folder, ManifestReader.stored(manifest));
        if (!stored.manifest.snapshot().id().equals(folder.getFileName().toString())) {
            throw new InvalidManifest("manifest " + manifest + ": it belongs to "
                    + stored.manifest.snapshot().id());
        }
        return stored;
    }

    /** The last steps that make a built tree a snapshot: manifest, sync, rename, sync. */
    public static Stored complete(Path working, Path home, Manifest manifest, Steps steps) throws IOException {
        Path file = working.resolve(MANIFEST);
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            ManifestFormat.write(manifest, out);
        }
        Durable.sync(file);
        Durable.sync(working);
        steps.reached(Steps.Step.MANIFEST_SYNCED);
        Path folder = Durable.createDirectory(home).resolve(manifest.snapshot().id());
        Durable.rename(working, folder);
        steps.reached(Steps.Step.SNAPSHOT_RENAMED);
        return new Stored(folder, manifest);
    }
}
