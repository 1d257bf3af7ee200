package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
