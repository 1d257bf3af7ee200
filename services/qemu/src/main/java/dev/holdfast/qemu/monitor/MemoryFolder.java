package dev.holdfast.qemu.monitor;

import dev.holdfast.host.file.Durable;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The saved memories of virtual machines that are moving to or from this node. Such a memory belongs to one state of the
 * machine's disks: run a second time, or with other disks, it destroys their file systems. So each is used once at most, and
 * its name is gone from the disk before the machine's first instruction. Whoever finds none that fits boots from the disks.
 *
 * <p>They hold whatever the machines keep to themselves: only this node's user reads them, and they are in no volume, so in no
 * snapshot and no copy.
 *
 * <pre>
 * GUEST.saving     being written by QEMU; nobody sends it
 * GUEST.leaving    complete, and its machine is dead      label, memory
 * GUEST.arriving   being received; nobody restores it
 * GUEST.arrived    complete                               snapshot of the disks, label, memory
 * </pre>
 *
 * @param folder of them alone; need not be there
 */
public record MemoryFolder(Path folder) {

    private static final int LONGEST_LINE = 1024;

    /** One that is older was never sent, and keeps nobody from leaving. */
    private static final Duration LONGEST_WAY = Duration.ofMinutes(5);

    /**
     * What a memory is of.
     *
     * @param epoch under which the machine ran
     * @param host what another node must have in common with this one to go on with it, as one word
     * @param machine the machine itself, as one word
     */
    public record Label(String guest, long epoch, String host, String machine) {

        private static Label read(InputStream in) throws IOException {
            String[] words = line(in).split(" ");
            if (words.length != 4 || !words[1].matches("[0-9]{1,18}")) {
                throw new IOException("a saved memory without a label");
            }
            return new Label(words[0], Long.parseLong(words[1]), words[2], words[3]);
        }

        private void write(OutputStream out) throws IOException {
            MemoryFolder.line(out, String.join(" ", guest, Long.toString(epoch), host, machine));
        }
    }

    /** One that can be sent. @param file label, then what QEMU wrote */
    public record Leaving(Label label, Path file) {}

    /** Whether the memory of a machine fits beside what is here. What it changes while it is saved is written again. */
    public boolean hasRoom(long bytes) throws IOException {
        make();
        return Files.getFileStore(folder).getUsableSpace() / 2 > bytes;
    }

    /**
     * Begins to save one; what was left of others of that guest is gone then. One machine at a time: all of a node that is
     * drained together would take longer to send than each may stand still, and could fill the disk.
     *
     * @param bytes of the machine's memory
     * @throws IOException if there is no room for it, or another one is on its way
     */
    public OutputStream save(Label label, long bytes) throws IOException {
        synchronized (MemoryFolder.class) {
            forget(label.guest());
            if (!hasRoom(bytes)) {
                throw new IOException("there is no room for it in " + folder);
            }
            if (isAnotherOnItsWay()) {
                throw new IOException("the memory of another machine is being transferred");
            }
            OutputStream file = create(file(label.guest(), "saving"));
            label.write(file);
            return file;
        }
    }

    private boolean isAnotherOnItsWay() throws IOException {
        long recent = System.currentTimeMillis() - LONGEST_WAY.toMillis();
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".saving") || file.toString().endsWith(".leaving"))
                    .anyMatch(file -> file.toFile().lastModified() > recent);
        }
    }

    /** The machine is dead, and all of its memory is saved: it can be sent. */
    public void saved(String guest) throws IOException {
        Files.move(file(guest, "saving"), file(guest, "leaving"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The one that a guest left when it was stopped under that epoch. */
    public Optional<Leaving> leaving(String guest, long epoch) throws IOException {
        Path file = file(guest, "leaving");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream content = open(file)) {
            return Optional.of(new Leaving(Label.read(content), file)).filter(found -> found.label().epoch() == epoch);
        }
    }

    /**
     * Takes one from another node.
     *
     * @param snapshot of the machine's disks as it left them
     * @param content label and memory, read to its end
     */
    public void receive(String guest, String snapshot, InputStream content) throws IOException {
        forget(guest);
        Path file = file(guest, "arriving");
        try {
            try (OutputStream out = create(file)) {
                line(out, snapshot);
                content.transferTo(out);
            }
            Files.move(file, file(guest, "arrived"), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Disks of a guest arrive, in that snapshot: a memory that belongs to others is of no use any more. */
    public void disksArrive(String guest, String snapshot) throws IOException {
        Path file = file(guest, "arrived");
        if (Files.exists(file)) {
            try (InputStream content = open(file)) {
                if (line(content).equals(snapshot)) {
                    return;
                }
            }
            forget(guest);
        }
    }

    /**
     * Hands out the memory of a machine that is about to start, if there is one of exactly this machine and these disks. When
     * this returns, no memory of the guest is here any more, not even after a loss of power.
     *
     * @param snapshot that its disks were made from, and that nothing has written to since; null if there is none
     * @return what QEMU wrote
     */
    public Optional<InputStream> take(String guest, String snapshot, String host, String machine) throws IOException {
        Path file = file(guest, "arrived");
        if (snapshot == null || !Files.exists(file)) {
            forget(guest);
            return Optional.empty();
        }
        InputStream content = open(file);
        boolean fits = false;
        try {
            // Read on from here: the name is not needed any more.
            forget(guest);
            boolean ofTheseDisks = line(content).equals(snapshot);
            Label label = Label.read(content);
            fits = ofTheseDisks && label.equals(new Label(guest, label.epoch(), host, machine));
            return fits ? Optional.of(content) : Optional.empty();
        } finally {
            if (!fits) {
                content.close();
            }
        }
    }

    /** The guests of which there is anything. */
    public Set<String> guests() throws IOException {
        if (!Files.isDirectory(folder)) {
            return Set.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString().replaceFirst("\\..*", "")).collect(Collectors.toSet());
        }
    }

    /** Deletes whatever there is of that guest, for good. */
    public void forget(String guest) throws IOException {
        delete(Stream.of("saving", "leaving", "arriving", "arrived").map(state -> file(guest, state)).toList());
    }

    /** Deletes all: whoever saved or received them is not there any more. */
    public void forgetAll() throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> all = Files.list(folder)) {
                delete(all.toList());
            }
        }
    }

    private void delete(List<Path> files) throws IOException {
        boolean any = false;
        for (Path file : files) {
            any |= Files.deleteIfExists(file);
        }
        if (any) {
            // Until then a loss of power could bring the name back.
            Durable.sync(folder);
        }
    }

    private Path file(String guest, String state) {
        return folder.resolve(guest + "." + state);
    }

    private static InputStream open(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    }

    private void make() throws IOException {
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private OutputStream create(Path file) throws IOException {
        make();
        return Channels.newOutputStream(FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    private static void line(OutputStream out, String text) throws IOException {
        out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == LONGEST_LINE) {
                throw new IOException("the saved memory is empty or incomplete");
            }
            line.append((char) next);
        }
        return line.toString();
    }
}
