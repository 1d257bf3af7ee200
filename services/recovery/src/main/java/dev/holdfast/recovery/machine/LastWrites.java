package dev.holdfast.recovery.machine;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.host.process.Deadline;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.recovery.facts.GuestVolumes;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the volume what a machine wrote since its last snapshot, before QEMU ends and forgets it. */
record LastWrites(StartGuest start, MachineSockets sockets, GuestVolumes volumes) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LastWrites.class);
    private static final Duration WITHIN = Duration.ofSeconds(5);

    @Override
    public void run() {
        try {
            new Deadline("last-writes-" + start.guest()).call(this::save, WITHIN);
        } catch (ExecutionException | TimeoutException failed) {
            LOG.info("the next snapshot of {} reads its disks whole: {}", start.guest(), failed.toString());
        } catch (InterruptedException serviceEnds) {
            Thread.currentThread().interrupt();
        }
    }

    private Void save() throws IOException {
        // What QEMU wrote says nothing about a file that somebody has put in a disk's place.
        new RunningDrives(start.spec().machine(), sockets)
                .requireSameFiles(volumes.live(start.spec().storageName()));
        try (MonitorDialog qemu = new MonitorDialog(sockets.copies(), WITHIN)) {
            for (var disk :
                    new RunningDrives(start.spec().machine(), sockets).disks().entrySet()) {
                Map<String, BitSet> written = new DirtyBitmaps(qemu, disk.getValue()).read(sockets.bitmaps());
                if (!written.isEmpty()) {
                    volumes.machineStopped(start.spec().storageName(), disk.getKey(), written);
                }
            }
        }
        return null;
    }
}
