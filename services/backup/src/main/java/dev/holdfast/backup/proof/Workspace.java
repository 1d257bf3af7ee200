package dev.holdfast.backup.proof;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.ControlGroup;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the proofs of one node put on that node: a folder, marked processes and a cgroup. The folder is made first and deleted
 * last, so where there is none, nothing else is left.
 */
final class Workspace {

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(20);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);

    private final Path parent;
    private final String marker;

    Workspace(Path parent, String node) {
        this.parent = parent.toAbsolutePath().normalize();
        this.marker = UUID.nameUUIDFromBytes((node + this.parent).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** The value of {@link Markers#PROOF}. */
    String marker() {
        return marker;
    }

    /** Only the node's user can enter it. */
    Path folder() {
        return parent.resolve("copy");
    }

    /** The restored files. */
    Path volume() {
        return folder().resolve("volume");
    }

    /** What the copy gets to read: its specification and secrets. */
    Path given() {
        return folder().resolve("given");
    }

    void create() throws IOException {
        sweep();
        Files.createDirectories(parent);
        Files.createDirectory(
                folder(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createDirectory(volume());
        Files.createDirectory(given());
    }

    long freeBytes() throws IOException {
        return Files.getFileStore(folder()).getUsableSpace();
    }

    /** A cgroup with that limit; empty where this node has none with the memory controller. */
    Optional<Path> limit(long memoryBytes) {
        try {
            Optional<ControlGroup> group = group();
            if (group.isEmpty()) {
                return Optional.empty();
            }
            Files.createDirectories(group.get().folder());
            if (!group.get().set("memory.max", Long.toString(memoryBytes))) {
                group.get().remove();
                return Optional.empty();
            }
            group.get().set("memory.swap.max", "0");
            group.get().set("cpu.weight", "10");
            return group.map(ControlGroup::folder);
        } catch (IOException notAllowed) {
            return Optional.empty();
        }
    }

    /** Ends and deletes everything. */
    void sweep() throws IOException {
        if (!Files.exists(folder(), LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        endProcesses();
        Optional<ControlGroup> group = group().filter(each -> Files.exists(each.folder()));
        if (group.isPresent()) {
            group.get().remove();
        }
        // Not Files.walk: a copy can make folders that are closed, or deeper than a path may be long.
        Command removing = Command.of(
                        "/bin/sh",
                        "-c",
                        "rm -rf -- \"$0\" || { chmod -R u+rwx -- \"$0\"; rm -rf -- \"$0\"; }",
                        folder().toString())
                .unlimited();
        // Also after a proof that was cancelled by an interrupt.
        if (!CompletableFuture.supplyAsync(removing::attempt).join().succeeded()) {
            throw new IOException("the folder " + folder() + " cannot be deleted: delete it by hand");
        }
    }

    private Optional<ControlGroup> group() {
        return ControlGroup.ownRoom().map(room -> new ControlGroup(room.folder().resolve("holdfast.proof." + marker)));
    }

    /** The first process of the copy's pid namespace has the marker, and the kernel lets it end only after all others. */
    private void endProcesses() throws IOException {
        long end = System.nanoTime() + ENDS_WITHIN.toNanos();
        Set<ProcessIdentity> alive = marked();
        while (!alive.isEmpty()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("process " + alive.iterator().next().pid()
                        + " of a copy does not end: check this node's disks");
            }
            alive.forEach(ProcessIdentity::kill);
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            alive.addAll(marked());
            alive.removeIf(process -> !process.isAlive());
        }
    }

    private Set<ProcessIdentity> marked() {
        ProcessTable table = ProcessTable.read();
        return table.all().stream()
                .filter(entry -> Markers.valueOf(entry.pid(), Markers.PROOF)
                        .filter(marker::equals)
                        .isPresent())
                .flatMap(entry -> Stream.concat(Stream.of(entry), table.descendantsOf(entry.pid()).stream()))
                .map(ProcessEntry::identity)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
