package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the disks of one run of a machine the sizes that its specification has by now, and keeps the log informed of
 * how large they are. It never makes one smaller. The next snapshot finds the new size, and copies that disk whole.
 */
final class DiskGrowth {

    private static final Logger LOG = LoggerFactory.getLogger(DiskGrowth.class);

    /** QEMU answers only when no copy of the disks is being made: both use one socket. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(30);

    private static final Duration AGAIN_AFTER = Duration.ofSeconds(10);

    private final StartGuest start;
    private final Path live;
    private final MachineSockets sockets;
    private final BooleanSupplier runs;
    private final Consumer<ReplicaReport> reports;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Map<String, Long> measured;
    private GuestSpec tried;
    private long triedAt;

    /** The supplier says whether this very run is there. */
    DiskGrowth(
            StartGuest start,
            Path live,
            MachineSockets sockets,
            BooleanSupplier runs,
            Consumer<ReplicaReport> reports) {
        this.start = start;
        this.live = live;
        this.sockets = sockets;
        this.runs = runs;
        this.reports = reports;
    }

    /** To be told often, by one thread, what the log shows. Returns at once. */
    void look(GuestState guest) {
        boolean isThisRun = guest.phase() instanceof GuestPhase.Running running
                && running.runner().epoch() == start.epoch();
        if (!isThisRun || !hasWork(guest)) {
            return;
        }
        boolean rests = guest.spec().equals(tried) && System.nanoTime() - triedAt < AGAIN_AFTER.toNanos();
        if (!rests && busy.compareAndSet(false, true)) {
            tried = guest.spec();
            triedAt = System.nanoTime();
            Thread.ofPlatform().name("disks-" + start.guest()).daemon().start(() -> attempt(guest));
        }
    }

    private boolean hasWork(GuestState guest) {
        if (!guest.disks().equals(measured)) {
            return true;
        }
        boolean hasToGrow = !tooSmall(guest.spec(), measured).isEmpty();
        return hasToGrow ? !mayBeRelayed() : !guest.spec().equals(tried);
    }

    /**
     * The mirror takes the relay out when a disk has to grow. Until that is complete, QEMU may have the file open twice, and only one of
     * the two would learn of a new size.
     */
    private boolean mayBeRelayed() {
        return Files.exists(sockets.relay());
    }

    private void attempt(GuestState guest) {
        try {
            report(guest);
            if (!tooSmall(guest.spec(), measured).isEmpty()) {
                grow(guest.spec());
                report(guest);
            }
        } catch (IOException | RuntimeException failed) {
            LOG.warn("The disks of {} have not grown yet: {}", start.guest(), Failure.describe(failed));
        } finally {
            busy.set(false);
        }
    }

    private void report(GuestState guest) throws IOException {
        measured = sizes(guest.spec());
        if (!measured.equals(guest.disks())) {
            reports.accept(new ReplicaReport.DiskSizes(
                    start.guest(), start.node(), start.incarnation(), start.epoch(), measured));
        }
    }

    /** Grows what is too small for that specification, unless the relay is in the way. */
    void grow(GuestSpec wanted) throws IOException {
        if (mayBeRelayed()) {
            return;
        }
        // In this order: a live migration holds the mirror's socket while it waits for the other one.
        try (MonitorDialog _ = lockOutMirror();
                MonitorDialog qemu = new MonitorDialog(sockets.copies(), ANSWERS_WITHIN)) {
            // QEMU would also cut a disk, and a later run has the same socket and may have other disks.
            if (!runs.getAsBoolean() || mayBeRelayed()) {
                return;
            }
            for (MachineDisk disk : tooSmall(wanted, sizes(wanted))) {
                qemu.ask(
                        "block_resize",
                        "{\"device\":\"%s\",\"size\":%d}".formatted(device(disk).orElseThrow(), disk.sizeBytes()));
            }
        }
    }

    /** QEMU serves one client on a socket, so no relay is attached while this is open. Null if the run cannot have a mirror. */
    private MonitorDialog lockOutMirror() throws IOException {
        return Files.exists(sockets.mirror()) ? new MonitorDialog(sockets.mirror(), ANSWERS_WITHIN) : null;
    }

    /** Of the disks that it runs with and still has. */
    private Map<String, Long> sizes(GuestSpec wanted) throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        for (MachineDisk disk : disks(wanted).toList()) {
            if (device(disk).isPresent()) {
                sizes.put(disk.file(), Files.size(live.resolve(disk.file())));
            }
        }
        return sizes;
    }

    /** Empty unless it runs with that disk, since its start or later. */
    private Optional<String> device(MachineDisk disk) throws IOException {
        return Optional.ofNullable(new RunningDrives(start.spec().machine(), sockets)
                .disks()
                .get(Path.of(disk.file()).normalize().toString()));
    }

    private static List<MachineDisk> tooSmall(GuestSpec wanted, Map<String, Long> sizes) {
        return disks(wanted)
                .filter(disk ->
                        disk.sizeBytes() != null && disk.sizeBytes() > sizes.getOrDefault(disk.file(), Long.MAX_VALUE))
                .toList();
    }

    private static Stream<MachineDisk> disks(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.disks().stream())
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK);
    }
}
