package dev.holdfast.storage.staging;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.FileSystemSync;
import dev.holdfast.storage.directory.DirectoryDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.LongConsumer;

/** In a plain directory: {@code volumes/.import/GUEST.partial}, and {@code volumes/.import/GUEST} once it is whole. */
final class StagedFolder implements StagedVolume {

    private final Path partial;
    private final Path whole;
    /** Names the directory that no guest has run from: a rename within one file system keeps its inode. */
    private final Path fresh;

    StagedFolder(Path volumes, String guest) {
        Path place = StagedVolume.place(volumes);
        this.partial = place.resolve(guest + ".partial");
        this.whole = place.resolve(guest);
        this.fresh = volumes.resolve(guest).resolve("live.new");
    }

    @Override
    public Stage stage() {
        return Files.isDirectory(whole) ? Stage.WHOLE : Files.isDirectory(partial) ? Stage.PARTIAL : Stage.NOTHING;
    }

    @Override
    public Path open() throws IOException {
        Files.createDirectories(partial.getParent());
        if (!Files.isDirectory(partial)) {
            Files.createDirectory(partial, PosixFilePermissions.asFileAttribute(OWN));
        }
        return partial;
    }

    @Override
    public void complete() throws IOException {
        bringToDisk();
        Durable.rename(partial, whole);
    }

    /** A few files by themselves: a whole file system may hold much that nobody here waits for. */
    private void bringToDisk() throws IOException {
        List<Path> found = FileTree.children(partial);
        if (found.stream().anyMatch(each -> !Files.isRegularFile(each, NOFOLLOW_LINKS))) {
            FileSystemSync.of(partial);
            return;
        }
        for (Path file : found) {
            Durable.sync(file);
        }
        Durable.sync(partial);
    }

    @Override
    public void copyFrom(String guest, String snapshot, LongConsumer done) throws IOException {
        discard();
        Path target = open();
        DirectoryDriver.copySnapshot(target.getParent().getParent(), guest, snapshot, target, done);
    }

    @Override
    public void discard() throws IOException {
        for (Path each : List.of(whole, partial)) {
            if (Files.exists(each, NOFOLLOW_LINKS)) {
                FileTree.delete(each);
            }
        }
    }

    /** Renaming a directory onto another one works only while that is empty, see rename(2). */
    @Override
    public boolean takeOver(Path live) throws IOException {
        if (stage() != Stage.WHOLE) {
            return false;
        }
        markNew(whole);
        Durable.rename(whole, live);
        return true;
    }

    @Override
    public void markNew(Path live) throws IOException {
        Files.writeString(fresh, inode(live));
        Durable.sync(fresh);
    }

    @Override
    public boolean isNew(Path live) throws IOException {
        try {
            return Files.readString(fresh).equals(inode(live));
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    @Override
    public void started() throws IOException {
        Files.deleteIfExists(fresh);
    }

    private static String inode(Path folder) throws IOException {
        return Files.getAttribute(folder, "unix:ino", NOFOLLOW_LINKS).toString();
    }
}
