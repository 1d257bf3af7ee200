package dev.holdfast.replication.mirror;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QuorumDrive;
import dev.holdfast.replication.datapath.DataPath;
import dev.holdfast.replication.datapath.DiskRelay;
import dev.holdfast.replication.datapath.FirmwareFiles;
import dev.holdfast.replication.datapath.LinkOrder;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.datapath.RelayStatus;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Has QEMU send each write of a machine to the relay in the mirror process, or no longer, and gives the relay its links. Any thread may
 * ask for the status. Attach and detach only while writes may go on alone.
 */
final class RelayedDisks implements Closeable {
    private final LocalMachine machine;
    private final MirrorProcess process;
    private final DataPath.Run run;
    private boolean isAttached;

    RelayedDisks(LocalMachine machine, MirrorProcess process) {
        this.machine = machine;
        this.process = process;
        this.run = new DataPath.Run(
                machine.start().guest(), machine.volume(), machine.start().epoch());
    }

    private interface Order {
        void giveTo(DataPath path) throws IOException;
    }

    /** For an order that the end of the process makes needless. */
    private void ifRunning(Order order) throws IOException {
        try {
            order.giveTo(process.present());
        } catch (MirrorProcess.Gone gone) {
            // Its relay and its links have ended with it.
        }
    }

    /** Whether QEMU may send writes there, if only by the doing of an earlier process. */
    boolean mayBeAttached() {
        return Files.exists(machine.sockets().relay());
    }

    /** Empty while no relay serves the machine. */
    Optional<RelayStatus> status() throws IOException {
        try {
            return Optional.ofNullable(process.present().status(run));
        } catch (MirrorProcess.Gone gone) {
            return Optional.empty();
        }
    }

    /** Whether writes wait for the relay, for a decision, or for a silent mirror. */
    boolean holdWrites() throws IOException {
        return status().map(RelayStatus::holdsWrites).orElseGet(this::mayBeAttached);
    }

    void connect(MirrorState.Link link, MirrorRoute route) throws IOException {
        StartGuest start = machine.start();
        process.present()
                .connect(
                        run,
                        new LinkOrder(start.node(), start.incarnation().toString(), LinkOrder.Target.of(link), route));
    }

    void includeFirmware(long generation) throws IOException {
        List<String> files = FirmwareFiles.of(machine.start().spec().machine());
        ifRunning(path -> path.includeFirmware(run, generation, machine.live().toString(), files));
    }

    void fail(long generation, String why) throws IOException {
        ifRunning(path -> path.fail(run, generation, why));
    }

    /** Rule M11 says when. */
    void release(long generation) throws IOException {
        ifRunning(path -> path.release(run, generation));
    }

    /** Ends all links, and lets all writes go on. Rule M2 says when. */
    void release() throws IOException {
        for (RelayStatus.Link link : status().map(RelayStatus::links).orElse(List.of())) {
            release(link.target().generation());
        }
    }

    /** See {@link DataPath#cut}. */
    boolean cut(long sequence) throws IOException {
        try {
            return process.present().cut(run, sequence);
        } catch (MirrorProcess.Gone gone) {
            return false;
        }
    }

    /** See {@link DataPath#settle}. */
    Map<String, BitSet> settle(long generation) throws IOException {
        return process.present().settle(run, generation);
    }

    void attach() throws IOException {
        listen();
        if (!isAttached) {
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
                // In this order: a relay that outlives its socket's file would never be used or ended again.
                close();
                Files.deleteIfExists(machine.sockets().relay());
            }
        }
    }

    /** Whether a disk came or grew while they were attached. */
    boolean haveChanged(RelayStatus relay) throws IOException {
        return !relay.exports().equals(exports());
    }

    /** Fails if a disk is smaller than it was attached: nothing of ours cuts one. */
    void requireWhole() throws IOException {
        for (DiskRelay.Export disk :
                status().map(RelayStatus::exports).orElse(Map.of()).values()) {
            if (Files.size(machine.live().resolve(disk.file())) < disk.bytes()) {
                throw new IOException(disk.file() + " has become smaller");
            }
        }
    }

    /** Writes that waited for a mirror process that has ended go on from here. */
    void listen() throws IOException {
        if (status().isEmpty()) {
            if (!machine.isThere().getAsBoolean()) {
                throw new IOException("the machine has ended");
            }
            // A disk may have been added meanwhile.
            isAttached = false;
            process.started().listen(run, machine.sockets().folder().toString(), exports());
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
        ifRunning(path -> path.close(run));
    }
}
