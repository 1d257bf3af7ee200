package dev.holdfast.replication.mirror;

import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QuorumDrive;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Has QEMU send each write of a machine to the relay, or no longer. To be changed only while writes may go on alone. */
final class RelayedDisks implements Closeable {
    private final LocalMachine machine;
    private volatile DiskRelay relay;
    private Map<String, DiskRelay.Export> exports;
    private boolean isAttached;
    private volatile MirrorLink link;

    RelayedDisks(LocalMachine machine) {
        this.machine = machine;
    }

    /** Whether QEMU may send writes there, if only by the doing of an earlier process. */
    boolean mayBeAttached() {
        return Files.exists(machine.sockets().relay());
    }

    /** Whether QEMU's writes go through this process. */
    boolean isServing() {
        return relay != null;
    }

    /** Whether they wait for the relay, for a decision, or for a silent mirror. Any thread may ask. */
    boolean holdWrites() {
        MirrorLink present = link;
        return isServing() ? present != null && present.holdsWrites() : mayBeAttached();
    }

    /** Null while the writes go no further. */
    MirrorLink link() {
        return link;
    }

    void sendTo(MirrorLink next) {
        link = next;
    }

    /** Ends the link, and lets all writes go on. Rule M2 says when. */
    void release() {
        if (link != null) {
            link.release();
            link = null;
        }
    }

    void attach() throws IOException {
        if (!isAttached) {
            listen();
            try (MonitorDialog qemu = machine.monitor()) {
                for (var disk : machine.disks().entrySet()) {
                    drive(qemu, disk).attach(machine.sockets().relay(), exportOf(disk));
                }
            }
            isAttached = true;
        }
    }

    void detach() throws IOException {
        if (mayBeAttached()) {
            isAttached = false;
            listen();
            try (MonitorDialog qemu = machine.monitor()) {
                for (var disk : machine.disks().entrySet()) {
                    drive(qemu, disk).detach();
                }
                Files.delete(machine.sockets().relay());
            }
            close();
        }
    }

    /** Whether a disk came or grew while they were attached. */
    boolean haveChanged() throws IOException {
        return relay != null && !exports.equals(exports());
    }

    /** Fails if a disk is smaller than it was attached: nothing of ours cuts one. */
    void requireWhole() throws IOException {
        for (DiskRelay.Export disk : relay == null ? List.<DiskRelay.Export>of() : exports.values()) {
            if (Files.size(machine.live().resolve(disk.file())) < disk.bytes()) {
                throw new IOException(disk.file() + " has become smaller");
            }
        }
    }

    /** Writes that waited for an earlier process go on from here. */
    void listen() throws IOException {
        if (relay == null) {
            if (!machine.isThere().getAsBoolean()) {
                throw new IOException("the machine has ended");
            }
            exports = exports();
            relay = new DiskRelay(machine.sockets(), exports, (change, done) -> {
                MirrorLink present = link;
                if (present == null) {
                    done.run();
                } else {
                    present.send(change, done);
                }
            });
        }
    }

    private Map<String, DiskRelay.Export> exports() throws IOException {
        Map<String, DiskRelay.Export> all = new HashMap<>();
        for (var disk : machine.disks().entrySet()) {
            all.put(
                    exportOf(disk),
                    new DiskRelay.Export(
                            disk.getKey(), Files.size(machine.live().resolve(disk.getKey()))));
        }
        return all;
    }

    private String exportOf(Map.Entry<String, String> disk) {
        return machine.start().epoch() + "-" + disk.getValue();
    }

    private QuorumDrive drive(MonitorDialog qemu, Map.Entry<String, String> disk) throws IOException {
        machine.requireSameDisks();
        return new QuorumDrive(qemu, disk.getValue(), machine.live().resolve(disk.getKey()));
    }

    @Override
    public void close() throws IOException {
        try (DiskRelay _ = relay) {
            relay = null;
        }
    }
}
