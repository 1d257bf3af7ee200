package dev.holdfast.host.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A cgroup of version 2, whose files are described in the kernel's admin-guide/cgroup-v2. Its calls may take locks of the
 * whole machine: none of them belongs on a thread that others wait for.
 *
 * @param folder where the kernel shows it
 */
public record ControlGroup(Path folder) {

    /** Where the processes of the node are, so that controllers may be enabled for the groups beside it. */
    private static final String LEAF = "holdfast.node";

    /** Where the programs are that the node starts, other than guests. Together they weigh as much as one guest. */
    private static final String PROGRAMS = "holdfast.programs";
    /** Ten times that of a guest, and the most that the BFQ scheduler takes. */
    private static final String WEIGHT = "1000";
    /** For supervisor, guard and node. It counts only as far as each group above has as much: see infra/systemd. */
    private static final String PROTECTED_MEMORY = Long.toString(512L << 20);
    private static final String PROCESSES = "cgroup.procs";
    private static final String KILL = "cgroup.kill";

    /**
     * The group below which the calling process may make others: its own, or the one around the node's leaf.
     *
     * @return empty without cgroup v2, and where systemd manages groups and this one is no service's: it wants nobody in
     *     groups that it has not handed over (CGROUP_DELEGATION of systemd)
     */
    public static Optional<ControlGroup> ownRoom() {
        return own().map(ControlGroup::folder)
                .map(own -> own.endsWith(LEAF) || own.endsWith(PROGRAMS) ? own.getParent() : own)
                .filter(room -> room.toString().endsWith(".service")
                        || !Files.isDirectory(Path.of("/run/systemd/system")))
                .filter(Files::isWritable)
                .map(ControlGroup::new);
    }

    /** The group of the calling process; empty without cgroup v2. */
    public static Optional<ControlGroup> own() {
        try {
            return find(
                            Files.readAllLines(Path.of("/proc/self/mountinfo")),
                            Files.readAllLines(Path.of("/proc/self/cgroup")))
                    .map(ControlGroup::new);
        } catch (IOException withoutProc) {
            return Optional.empty();
        }
    }

    /** The folder of a process's group. Machines with both versions have the second beside the first, at any place. */
    static Optional<Path> find(List<String> mounts, List<String> groups) {
        Optional<String> group = groups.stream()
                .filter(line -> line.startsWith("0::"))
                .map(line -> line.substring("0::".length()))
                .findFirst();
        for (String line : mounts) {
            String[] halves = line.split(" - ", 2);
            String[] fields = halves[0].split(" ");
            if (group.isPresent() && halves.length == 2 && halves[1].startsWith("cgroup2 ")) {
                Path shown = Path.of(fields[3]);
                Path own = Path.of(group.get());
                return own.startsWith(shown)
                        ? Optional.of(Path.of(fields[4]).resolve(shown.relativize(own).toString()))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Moves the calling process into a leaf of its own and enables the controllers for the groups beside it: a group with
     * processes in it can have none for its children. Does nothing where others are in the group too.
     */
    public void makeRoom() throws IOException {
        long self = ProcessHandle.current().pid();
        if (Files.readString(folder.resolve("cgroup.controllers")).isBlank()
                || !processes().equals(List.of(Math.toIntExact(self)))) {
            return;
        }
        Path leaf = folder.resolve(LEAF);
        Files.createDirectories(leaf);
        new ControlGroup(leaf).set(PROCESSES, "0");
        for (String controller : List.of("memory", "cpu", "io")) {
            set("cgroup.subtree_control", "+" + controller);
        }
    }

    /** Whether it holds supervisor, guard and node, and no guest. */
    public boolean isNodeLeaf() {
        return folder.endsWith(LEAF);
    }

    /**
     * If this is the node's leaf, gives it processor, disk and memory before the groups beside it.
     *
     * @return the group for the programs that it starts; empty if nothing was changed
     */
    Optional<ControlGroup> favour() {
        if (!isNodeLeaf()) {
            return Optional.empty();
        }
        try {
            ControlGroup programs = new ControlGroup(Files.createDirectories(folder.resolveSibling(PROGRAMS)));
            List.of("cpu.weight", "io.weight", "io.bfq.weight").forEach(file -> set(file, WEIGHT));
            set("memory.min", PROTECTED_MEMORY);
            return Optional.of(programs);
        } catch (IOException notAllowed) {
            return Optional.empty();
        }
    }

    /** Makes a group in it. */
    public ControlGroup make(String name) throws IOException {
        return new ControlGroup(Files.createDirectory(folder.resolve(name)));
    }

    /** The groups in it. */
    public List<ControlGroup> children() throws IOException {
        List<ControlGroup> children = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(folder, Files::isDirectory)) {
            folders.forEach(child -> children.add(new ControlGroup(child)));
        }
        return children;
    }

    /** Writes one of its files; false if the kernel does not take it, or has no such file here. */
    public boolean set(String file, String value) {
        try {
            Files.writeString(folder.resolve(file), value, StandardOpenOption.WRITE);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Whether a process lives in it or below. A group that is not there has none. */
    public boolean isPopulated() {
        try {
            return Files.readAllLines(folder.resolve("cgroup.events")).contains("populated 1");
        } catch (IOException gone) {
            return false;
        }
    }

    /** Kills everything in it and below: at once since Linux 5.14, one by one before. */
    public void kill() throws IOException {
        if (set(KILL, "1")) {
            return;
        }
        for (ControlGroup child : children()) {
            child.kill();
        }
        for (int pid : processes()) {
            // The pid may be another's by now, and that one's group tells.
            ProcessIdentity.of(pid).filter(this::holds).ifPresent(ProcessIdentity::kill);
        }
    }

    private boolean holds(ProcessIdentity process) {
        try {
            return processes().contains(process.pid());
        } catch (IOException gone) {
            return false;
        }
    }

    private List<Integer> processes() throws IOException {
        return Files.readAllLines(folder.resolve(PROCESSES)).stream()
                .map(Integer::valueOf)
                .toList();
    }

    /** Removes it and what the guest made in it; the kernel refuses while a process is there. */
    public void remove() throws IOException {
        for (ControlGroup child : children()) {
            child.remove();
        }
        Files.deleteIfExists(folder);
    }
}
