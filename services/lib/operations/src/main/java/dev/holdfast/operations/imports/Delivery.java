package dev.holdfast.operations.imports;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Properties;

/**
 * Brings the parts of a guest to where its first start takes them. Each is written under another name and gets its own when it is
 * whole and on the disk, so an import that was cut goes on with the part that it was at.
 */
final class Delivery {

    private static final String BEING_WRITTEN = ".being-written";

    private final TargetNode node;
    private final String guest;
    private final List<Part> parts;
    private final ProgressListener listener;
    private final StagedVolume staged;
    /** Which source each part came from: another one of the same name is not taken for it. */
    private final Path record;

    Delivery(TargetNode node, String guest, List<Part> parts, ProgressListener listener) {
        this.node = node;
        this.guest = guest;
        this.parts = parts;
        this.listener = listener;
        this.staged = node.staged(guest);
        this.record = StagedVolume.place(node.volumes()).resolve(guest + ".sources");
    }

    /**
     * Brings whatever is not there yet.
     *
     * @param anew forget what an earlier import brought
     * @param proof is asked before anything is copied; fails if the source is not as it was made
     * @return false if all of it was there already
     * @throws Failure if there is no room, or the source changes meanwhile
     */
    boolean run(boolean anew, Runnable proof) {
        try {
            Files.createDirectories(record.getParent());
            try (FileChannel lock = FileChannel.open(
                    record.resolveSibling(guest + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw Failure.failed("another import of " + guest + " is under way");
                }
                return bring(anew, proof);
            }
        } catch (IOException failed) {
            throw Failure.failed("the data of " + guest + " cannot be written at node " + node.name() + ": " + Reason.of(failed));
        }
    }

    /** Whether all of it was brought here for that guest once, whatever has become of it since. */
    boolean isKnown() {
        try {
            Properties known = known();
            return parts.stream().allMatch(part -> part.identity().equals(known.getProperty(part.target())));
        } catch (IOException unreadable) {
            throw Failure.failed(record + " cannot be read: " + Reason.of(unreadable));
        }
    }

    /** The identity of the part that was last brought under that name; empty if there was none, or a restore has come since. */
    String sourceOf(String target) {
        try {
            return Files.exists(record.resolveSibling(guest + ".restore")) ? "" : known().getProperty(target, "");
        } catch (IOException unreadable) {
            throw Failure.failed(record + " cannot be read: " + Reason.of(unreadable));
        }
    }

    private boolean bring(boolean anew, Runnable proof) throws IOException {
        if (anew) {
            staged.discard();
        }
        Properties known = known();
        List<Part> missing = parts.stream().filter(part -> !part.identity().equals(known.getProperty(part.target()))).toList();
        if (staged.stage() == StagedVolume.Stage.WHOLE) {
            if (!missing.isEmpty()) {
                throw Failure.badInput("data of another import of " + guest + " is on node " + node.name()
                        + ", or the source has changed. Use --anew to delete it and start again, or choose another name with --name");
            }
            return false;
        }
        // What is staged from here on is not what a restore has noted.
        Files.deleteIfExists(record.resolveSibling(guest + ".restore"));
        Path folder = parts.stream().anyMatch(DiskPart.class::isInstance) ? staged.openForDisks() : staged.open();
        missing = parts.stream().filter(part -> missing(part, known, folder)).toList();
        requireRoom(folder, missing);
        proof.run();
        clear(folder, missing);
        for (Part part : missing) {
            bring(part, folder);
            known.setProperty(part.target(), part.identity());
            write(known);
        }
        ownLikeContent(folder);
        staged.complete();
        return true;
    }

    private static boolean missing(Part part, Properties known, Path folder) {
        return !part.identity().equals(known.getProperty(part.target())) || !Files.exists(folder.resolve(part.target()));
    }

    private void requireRoom(Path folder, List<Part> missing) throws IOException {
        long needed = missing.stream().mapToLong(Part::bytes).sum();
        long free = Files.getFileStore(folder).getUsableSpace();
        if (needed > free) {
            throw Failure.failed("%s needs %s on node %s, but only %s are free in %s. Free some space, or choose another --node"
                    .formatted(guest, Size.of(needed), node.name(), Size.of(free), folder));
        }
    }

    /** Whatever is of another source, or was cut. */
    private void clear(Path folder, List<Part> missing) throws IOException {
        List<String> kept = parts.stream().filter(part -> !missing.contains(part)).map(Part::target).toList();
        try (var found = Files.list(folder)) {
            for (Path each : found.filter(each -> !kept.contains(each.getFileName().toString())).toList()) {
                FileTree.delete(each);
            }
        }
    }

    private void bring(Part part, Path folder) throws IOException {
        String before = part.identity();
        Path writing = folder.resolve(part.target() + BEING_WRITTEN);
        ProgressListener.Copy progress = listener.copy(part.target(), part.bytes());
        part.bring(writing, progress);
        if (!part.identity().equals(before)) {
            FileTree.delete(writing);
            throw Failure.failed(part.target() + ": its source changed while it was copied. "
                    + "Stop the program that writes to it, then import again");
        }
        if (Files.isRegularFile(writing)) {
            try (FileChannel written = FileChannel.open(writing, StandardOpenOption.READ)) {
                written.force(true);
            }
        }
        Files.move(writing, folder.resolve(part.target()), StandardCopyOption.ATOMIC_MOVE);
        progress.end();
    }

    /** Whoever may enter the data may enter the folder around it. */
    private void ownLikeContent(Path folder) throws IOException {
        Path first = folder.resolve(parts.getFirst().target());
        if (Files.isDirectory(first)) {
            for (String attribute : List.of("unix:gid", "unix:uid")) {
                Object owner = Files.getAttribute(first, attribute, LinkOption.NOFOLLOW_LINKS);
                if (!owner.equals(Files.getAttribute(folder, attribute))) {
                    Files.setAttribute(folder, attribute, owner);
                }
            }
        }
    }

    private Properties known() throws IOException {
        Properties known = new Properties();
        try {
            known.load(new StringReader(Files.readString(record)));
        } catch (NoSuchFileException first) {
            // nothing is there yet
        }
        return known;
    }

    private void write(Properties known) throws IOException {
        StringWriter text = new StringWriter();
        known.store(text, null);
        AtomicFile.replace(record, text.toString());
    }
}
