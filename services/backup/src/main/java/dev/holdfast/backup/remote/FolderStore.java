package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/** A target that is a folder of this machine. */
final class FolderStore implements TargetStore {

    private final TargetTrouble trouble;
    private final Path folder;

    FolderStore(Target target, Path folder) throws BackupException {
        this.trouble = new TargetTrouble(target);
        this.folder = folder;
        if (!Files.isDirectory(folder)) {
            throw trouble.of(Kind.UNREACHABLE, "is the folder " + folder + ", which is not there. Mount or make it");
        }
    }

    @Override
    public Optional<byte[]> read(String path) throws BackupException {
        try (InputStream in = Files.newInputStream(folder.resolve(path))) {
            return Optional.of(in.readNBytes(MOST_BYTES));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw unusable(unreadable);
        }
    }

    @Override
    public void list(String repository, String type, ObjLongConsumer<String> each) throws BackupException {
        try (Stream<Path> files =
                Files.find(folder.resolve(repository).resolve(type), 2, (_, file) -> file.isRegularFile())) {
            files.map(Path::toFile).forEach(file -> each.accept(file.getName(), file.length()));
        } catch (NoSuchFileException missing) {
            // No repository, no files.
        } catch (IOException unreadable) {
            throw unusable(unreadable);
        } catch (UncheckedIOException unreadable) {
            throw unusable(unreadable.getCause());
        }
    }

    @Override
    public void makeFolders(String repository) throws BackupException {
        try {
            for (String type : List.of("data", "index", "keys", "locks", "snapshots")) {
                FileTree.createPrivate(folder.resolve(repository));
                FileTree.createPrivate(folder.resolve(repository).resolve(type));
            }
        } catch (IOException unwritable) {
            throw unusable(unwritable);
        }
    }

    @Override
    public void add(String path, byte[] content) throws BackupException {
        try {
            if (!Files.exists(folder.resolve(path))) {
                AtomicFile.replaceSecret(folder.resolve(path), content, _ -> {});
            }
        } catch (IOException unwritable) {
            throw unusable(unwritable);
        }
    }

    long freeBytes() throws BackupException {
        try {
            return Files.getFileStore(folder).getUsableSpace();
        } catch (IOException unreadable) {
            throw unusable(unreadable);
        }
    }

    @Override
    public void deleteLock(String repository, String id) throws BackupException {
        try {
            Files.deleteIfExists(folder.resolve(repository).resolve("locks").resolve(id));
        } catch (IOException unwritable) {
            throw unusable(unwritable);
        }
    }

    private BackupException unusable(IOException cause) {
        String detail =
                cause instanceof AccessDeniedException ? "permission denied" : String.valueOf(cause.getMessage());
        return detail.contains("No space left")
                ? trouble.full()
                : trouble.of(
                        Kind.UNREACHABLE,
                        "cannot be used at " + folder + " (" + detail + "). Check the folder's disk and owner");
    }
}
