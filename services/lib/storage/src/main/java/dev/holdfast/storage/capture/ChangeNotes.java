package dev.holdfast.storage.capture;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.TrackedDisks;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Remembers in which blocks a live image that nobody writes to differs from a snapshot, so that the next one need not read all of
 * it. A note counts while the file has the same inode, size and mtime.
 *
 * <p>A power cut may keep written data and lose its mtime. So a note of an earlier boot counts only if the volume was {@link #close
 * closed} all the time between: a file says so, and each start renames it, durably, before the machine can write.
 */
public record ChangeNotes(VolumeLayout layout) {

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final String NOTE = ".note";
    private static final String CLOSED = "closed";

    /** With the id of the boot in which a closed volume was opened. */
    private static final String OPENED = "opened-";

    private static final Pattern MARK = Pattern.compile("\\d{1,18}-\\d{1,18}");

    /** The live file as it is now. */
    public LiveFile describe(String image) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            return LiveFile.describe(
                    image,
                    calls.status(
                            FileCalls.ABSOLUTE, LiveInput.absolute(layout.live().resolve(image))),
                    Map.of());
        }
    }

    /** Notes that the file equals its image in that snapshot. */
    public void writeEqual(LiveFile file, Snapshot snapshot) throws IOException {
        write(file, Map.of(TrackedDisks.markOf(snapshot.epoch(), snapshot.sequence()), new BitSet()));
    }

    /** @param changed blocks, by the mark of a snapshot; other marks are left out */
    public void write(LiveFile file, Map<String, BitSet> changed) throws IOException {
        // The note may outlast a power cut, so what it describes has to.
        try (LiveInput input = LiveInput.open(layout.live(), file.path())) {
            input.sync();
        }
        StringBuilder note = new StringBuilder(boot() + " " + identity(file));
        changed.forEach((mark, blocks) -> {
            if (MARK.matcher(mark).matches()) {
                note.append('\n')
                        .append(mark)
                        .append(' ')
                        .append(Base64.getEncoder().encodeToString(blocks.toByteArray()));
            }
        });
        Durable.createDirectory(layout.changes());
        Durable.replace(place(file.path()), note.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** Changed blocks by the mark of a snapshot; none if the file may have been written since. */
    public Map<String, BitSet> read(String image) throws IOException {
        List<String> lines =
                Files.exists(place(image)) ? Files.readAllLines(place(image), StandardCharsets.ISO_8859_1) : List.of();
        if (lines.isEmpty() || !counts(lines.getFirst(), image)) {
            return Map.of();
        }
        return lines.stream()
                .skip(1)
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(
                        words -> words[0],
                        words -> BitSet.valueOf(Base64.getDecoder().decode(words[1]))));
    }

    private boolean counts(String heading, String image) throws IOException {
        return (heading.startsWith(boot() + " ")
                        || Files.exists(layout.changes().resolve(CLOSED))
                        || Files.exists(layout.changes().resolve(OPENED + boot())))
                && heading.endsWith(" " + identity(describe(image)));
    }

    /** A running machine's writes may reach the disk without their mtime, so its note must not outlast them. */
    public void forget(String image) throws IOException {
        if (Files.deleteIfExists(place(image))) {
            Durable.sync(layout.changes());
        }
    }

    /** Nothing writes to the volume until {@link #open}. The notes that count now outlast a reboot. */
    public void close() throws IOException {
        Path closed = layout.changes().resolve(CLOSED);
        if (Files.notExists(layout.changes()) || Files.exists(closed)) {
            return;
        }
        for (Path note : filesBy(name -> name.endsWith(NOTE))) {
            String name = note.getFileName().toString();
            String image = name.substring(0, name.length() - NOTE.length());
            if (Files.notExists(layout.live().resolve(image)) || read(image).isEmpty()) {
                Files.delete(note);
            }
        }
        Durable.sync(layout.changes());
        Durable.replace(closed, new byte[0]);
        for (Path opened : filesBy(name -> name.startsWith(OPENED) && !name.endsWith(NOTE))) {
            Files.delete(opened);
        }
    }

    /** To be called before a machine is started. It needs no room. */
    public void open() throws IOException {
        if (Files.exists(layout.changes().resolve(CLOSED))) {
            Durable.rename(layout.changes().resolve(CLOSED), layout.changes().resolve(OPENED + boot()));
        }
    }

    private List<Path> filesBy(Predicate<String> name) throws IOException {
        return FileTree.children(layout.changes()).stream()
                .filter(file -> name.test(file.getFileName().toString()))
                .toList();
    }

    private Path place(String image) {
        return layout.changes().resolve(image + NOTE);
    }

    private static String boot() throws IOException {
        return Files.readString(BOOT_ID).strip();
    }

    /** Without the ctime, which each start changes by giving the disks to the machine's user. */
    private static String identity(LiveFile file) {
        return file.inode() + " " + file.size() + " " + file.attributes().mtime();
    }
}
