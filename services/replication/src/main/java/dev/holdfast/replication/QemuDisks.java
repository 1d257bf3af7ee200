package dev.holdfast.replication;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.volume.RunningDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The disks of a virtual machine, as QEMU copies them. */
final class QemuDisks implements RunningDisks {

    /** A transaction waits for what the disks are doing, and the machine's file systems may be held meanwhile. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(10);

    private final Path socket;
    private final PauseLog pauses;
    /** QEMU's name of each disk, by its file. */
    private final Map<String, String> devices = new LinkedHashMap<>();

    QemuDisks(MachineSpec machine, MachineSockets sockets, PauseLog pauses) {
        this.pauses = pauses;
        this.socket = sockets.copies();
        for (int i = 0; i < machine.disks().size(); i++) {
            MachineDisk disk = machine.disks().get(i);
            if (disk.kind() == MachineDisk.Kind.DISK) {
                devices.put(Path.of(disk.file()).normalize().toString(), "disk" + i);
            }
        }
    }

    @Override
    public List<String> files() {
        return List.copyOf(devices.keySet());
    }

    @Override
    public Optional<Copying> open(Snapshot base) throws IOException {
        return Files.exists(socket)
                ? Optional.of(QemuCopying.begin(new MonitorDialog(socket, ANSWERS_WITHIN), devices, base, pauses))
                : Optional.empty();
    }
}
