package dev.holdfast.replication;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** The disks of a virtual machine, as QEMU copies them. */
final class QemuDisks implements TrackedDisks {

    /** A transaction waits for what the disks are doing, and the machine's file systems may be held meanwhile. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(10);
    private static final Duration LISTENS_WITHIN = Duration.ofSeconds(3);
    private static final Duration LOOK = Duration.ofMillis(10);

    private final Path socket;
    private final PauseLog pauses;
    /** QEMU's name of each disk, by its file. */
    private final Map<String, String> devices;
    private final RunningDrives drives;

    QemuDisks(MachineSpec machine, MachineSockets sockets, PauseLog pauses) throws IOException {
        this.pauses = pauses;
        this.socket = sockets.copies();
        this.drives = new RunningDrives(machine, sockets);
        this.devices = drives.disks();
    }

    @Override
    public List<String> files() {
        return List.copyOf(devices.keySet());
    }

    /** Also of a process that has not seen the start. */
    void requireSameFiles(Path live) throws IOException {
        drives.requireSameFiles(live);
    }

    @Override
    public Set<String> marks(String file) throws IOException {
        try (MonitorDialog qemu = connect()) {
            QemuCopying.endLeftJobs(qemu);
            return new DirtyBitmaps(qemu, devices.get(file)).written().keySet();
        }
    }

    @Override
    public String mark(String file) throws IOException {
        String mark = UUID.randomUUID().toString();
        try (MonitorDialog qemu = connect()) {
            DirtyBitmaps bitmaps = new DirtyBitmaps(qemu, devices.get(file));
            qemu.ask("transaction", "{\"actions\":[" + bitmaps.adding(mark) + "]}");
            bitmaps.keepOnly(mark);
        }
        return mark;
    }

    /** A QEMU that has just been started has no socket yet. */
    private MonitorDialog connect() throws IOException {
        for (long begun = System.nanoTime(); !Files.exists(socket) && System.nanoTime() - begun < LISTENS_WITHIN.toNanos(); ) {
            LockSupport.parkNanos(LOOK.toNanos());
        }
        return new MonitorDialog(socket, ANSWERS_WITHIN);
    }

    @Override
    public Optional<Copying> open(Snapshot base, Map<String, String> since) throws IOException {
        String ofBase = base == null ? "-" : TrackedDisks.markOf(base.epoch(), base.sequence());
        if (!Files.exists(socket)) {
            return Optional.empty();
        }
        Copying copying = QemuCopying.begin(connect(), devices, file -> since.getOrDefault(file, ofBase), pauses);
        try {
            // From here on none can be added: that needs the same socket.
            if (!drives.disks().equals(devices)) {
                throw new IOException("a disk was added meanwhile");
            }
        } catch (IOException failed) {
            copying.close();
            throw failed;
        }
        return Optional.of(copying);
    }
}
