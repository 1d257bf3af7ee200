package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The place on a node where a guest's start finds restored data. A start takes only what is whole. One command at a time has it. */
final class Staging implements AutoCloseable {

    /** A console runs several restores in one process. Closing a second channel of a file would release the first one's lock. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final TargetNode node;
    private final String guest;
    private final StagedVolume staged;
    private final Replacement replacement;
    private final Path noteFile;
    private final FileChannel lock;

    /** Fills an empty folder, or throws. */
    @FunctionalInterface
    interface Filler {
        void fill(Path folder) throws BackupException, IOException, InterruptedException;
    }

    Staging(TargetNode node, String guest) throws IOException {
        this.node = node;
        this.guest = guest;
        this.staged = node.staged(guest);
        this.replacement = new Replacement(node.volumes(), node.dataset(), guest);
        this.noteFile = noteFile(node, guest);
        Files.createDirectories(noteFile.getParent());
        this.lock = lock();
    }

    private FileChannel lock() throws IOException {
        Failure underWay = Failure.failed("another restore or import of " + guest + " is under way");
        if (!HELD.add(noteFile)) {
            throw underWay;
        }
        try {
            FileChannel file = FileChannel.open(
                    noteFile.resolveSibling(guest + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw underWay;
            }
            return file;
        } catch (IOException | RuntimeException failed) {
            HELD.remove(noteFile);
            throw failed;
        }
    }

    static Optional<RestoreNote> note(TargetNode node, String guest) throws IOException {
        return RestoreNote.read(noteFile(node, guest));
    }

    private static Path noteFile(TargetNode node, String guest) {
        return StagedVolume.place(node.volumes()).resolve(guest + ".restore");
    }

    void write(RestoreNote note) throws IOException {
        note.write(noteFile);
    }

    /** Whether whole data waits for a start. */
    boolean isWaiting() throws IOException {
        return staged.stage() == StagedVolume.Stage.WHOLE;
    }

    Replacement replacement() {
        return replacement;
    }

    /** What an earlier restore has staged no longer counts as whole. */
    void fetchAnew() throws IOException {
        Optional<RestoreNote> before = RestoreNote.read(noteFile);
        if (before.isPresent()) {
            write(new RestoreNote(
                    before.get().purpose(),
                    before.get().backup(),
                    false,
                    before.get().untied()));
        }
    }

    /** Stages a backup unless it waits here already. What an interrupted restore left is deleted: its files may hold anything. */
    void stage(RestoreNote.Purpose purpose, Chosen chosen, RestoreNote.Rules untied, Filler filler)
            throws BackupException, IOException, InterruptedException {
        String backup = chosen.choice().id();
        Optional<RestoreNote> before = RestoreNote.read(noteFile);
        if (before.isEmpty() && staged.stage() != StagedVolume.Stage.NOTHING) {
            throw Failure.failed(
                    "node %s has data that 'guest import' brought for %s. Finish that import, or use another name or node"
                            .formatted(node.name(), guest));
        }
        replacement.withdraw();
        if (!isWaiting()
                || before.filter(note -> note.whole() && note.backup().equals(backup))
                        .isEmpty()) {
            write(new RestoreNote(purpose, backup, false, untied));
            staged.discard();
            Files.deleteIfExists(noteFile.resolveSibling(guest + ".sources"));
            fill(chosen.contents().spec().machine() == null ? staged.open() : staged.openForDisks(), filler);
        }
        write(new RestoreNote(purpose, backup, true, untied));
    }

    private void fill(Path folder, Filler filler) throws BackupException, IOException, InterruptedException {
        try {
            filler.fill(folder);
        } catch (BackupException failed) {
            staged.discard();
            throw failed;
        }
        staged.complete();
    }

    /** Nothing is left to go on with. */
    void finish() throws IOException {
        Files.deleteIfExists(noteFile);
    }

    @Override
    public void close() throws IOException {
        try {
            lock.close();
        } finally {
            HELD.remove(noteFile);
        }
    }
}
