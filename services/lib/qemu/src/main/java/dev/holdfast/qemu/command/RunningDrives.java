package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Damage;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The drives of a machine that runs: those that it was started with, and the disks that were added since. Snapshots must know
 * them all, also in another process, so the added ones are noted beside its sockets. The next start deletes that note.
 */
public record RunningDrives(MachineSpec started, MachineSockets sockets) {

    /** QEMU's name of each disk, by its file. */
    public Map<String, String> disks() throws IOException {
        Map<String, String> devices = new LinkedHashMap<>();
        int index = 0;
        for (MachineDisk disk : started.disks()) {
            if (disk.kind() == MachineDisk.Kind.DISK) {
                devices.put(Path.of(disk.file()).normalize().toString(), device(index));
            }
            index++;
        }
        for (String file : added()) {
            devices.put(Path.of(file).normalize().toString(), device(index++));
        }
        return devices;
    }

    /** To be called when QEMU is about to open the disks, or has opened one more. */
    void noteOpened(Path volume, Collection<String> files) throws IOException {
        List<String> lines = new ArrayList<>(opened());
        for (String file : files) {
            lines.add(Files.getAttribute(volume.resolve(file), "unix:ino") + " " + file);
        }
        AtomicFile.replace(sockets.openedDisks(), String.join("\n", lines));
        if (Files.notExists(markOfThisRun(), LinkOption.NOFOLLOW_LINKS)) {
            Files.createFile(markOfThisRun());
        }
    }

    /** Fails if a disk's name stands for another file than the one that QEMU has open. A machine of release 0.4 has no note. */
    public void requireSameFiles(Path volume) throws IOException {
        for (String line : opened()) {
            String[] inodeAndFile = line.split(" ", 2);
            Path file = volume.resolve(inodeAndFile[1]);
            if (!Files.getAttribute(file, "unix:ino").toString().equals(inodeAndFile[0])) {
                throw new Damage(file + " was replaced while the machine ran");
            }
        }
    }

    private List<String> opened() throws IOException {
        return Files.exists(markOfThisRun()) ? Files.readAllLines(sockets.openedDisks()) : List.of();
    }

    /** Each release empties the folder of the sockets at a start, also one that does not know the note beside it. */
    private Path markOfThisRun() {
        return sockets.folder().resolve("inodes-noted");
    }

    static String device(int index) {
        return "disk" + index;
    }

    List<String> added() throws IOException {
        return Files.exists(sockets.addedDisks()) ? Files.readAllLines(sockets.addedDisks()) : List.of();
    }

    void noteAdded(List<String> files) throws IOException {
        AtomicFile.replace(sockets.addedDisks(), String.join("\n", files));
    }
}
