package dev.holdfast.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The folders /var/lib/holdfast of {@link LabMachines}, on disks that can lose their power. That of a has ext4, the others XFS. */
@NullMarked
final class LabDisks implements AutoCloseable {

    private final LabMachines lab;
    private final Path folder;
    private final Map<String, LoopFileSystem> disks = new HashMap<>();

    /** @param folder gets the images of the disks */
    LabDisks(LabMachines lab, Path folder) {
        this.lab = lab;
        this.folder = folder;
    }

    /** Gives a machine its disk, from its next boot on. */
    void add(String machine) throws IOException {
        LoopFileSystem.Type type = machine.equals("a") ? LoopFileSystem.Type.EXT4 : LoopFileSystem.Type.XFS;
        Files.createDirectories(mountPoint(machine));
        disks.put(machine, LoopFileSystem.on(mountPoint(machine), folder.resolve(machine + "." + type), type));
        lab.mount(machine, mountPoint(machine), "/var/lib/holdfast");
    }

    /** On this host. */
    Path mountPoint(String machine) {
        return folder.resolve("disks").resolve(machine);
    }

    /** Unlike {@link LabMachines#off}, this also loses what their kernels had not written yet. */
    void cutPower(String... machines) {
        List<LoopFileSystem> theirs = Stream.of(machines).map(disks::get).toList();
        lab.freeze(List.of(machines));
        theirs.forEach(LoopFileSystem::powerOff);
        Stream.of(machines).forEach(lab::off);
        theirs.forEach(LoopFileSystem::powerOn);
    }

    void hang(String machine, Duration length) {
        Objects.requireNonNull(disks.get(machine)).hang(length);
    }

    @Override
    public void close() {
        disks.values().forEach(LoopFileSystem::close);
    }
}
