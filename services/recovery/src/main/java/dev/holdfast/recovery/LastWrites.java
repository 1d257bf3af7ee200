package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.host.process.Deadline;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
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
        List<MachineDisk> disks = start.spec().machine().disks();
        try (MonitorDialog qemu = new MonitorDialog(sockets.copies(), WITHIN)) {
            for (int i = 0; i < disks.size(); i++) {
                Map<String, BitSet> written = new DirtyBitmaps(qemu, "disk" + i).read(sockets.bitmaps());
                if (!written.isEmpty()) {
                    volumes.machineStopped(start.spec().storageName(), disks.get(i).file(), written);
                }
            }
        }
        return null;
    }
}
