package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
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

    private static final long SMALLEST_DISK = 1L << 20;
    private static final int MOST_UNUSED = 32;

    private final StartGuest start;
    private final Path live;
    private final MachineSockets sockets;
    private final BooleanSupplier runs;
    private final Consumer<ReplicaReport> reports;
    private final Predicate<ReplicaReport> carries;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Map<String, Long> measured;
    private volatile Map<String, Long> reported = Map.of();
    private GuestSpec tried;
    private long triedAt;

    /** The supplier says whether this very run is there, and the predicate whether the schemas in force carry a report. */
    DiskGrowth(
            StartGuest start,
            Path live,
            MachineSockets sockets,
            BooleanSupplier runs,
            Consumer<ReplicaReport> reports,
            Predicate<ReplicaReport> carries) {
        this.carries = carries;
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
        if (measured == null
                || !guest.disks().equals(reported)
                || reported.keySet().stream().anyMatch(file -> Files.notExists(live.resolve(file)))) {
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
            disks(guest.spec())
                    .filter(disk ->
                            disk.sizeBytes() != null && !Disks.canHave(live.resolve(disk.file()), disk.sizeBytes()))
                    .forEach(disk -> LOG.warn(
                            "{} of {} keeps its size: its file system allows no file of {} bytes",
                            disk.file(),
                            start.guest(),
                            disk.sizeBytes()));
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
        Map<String, Long> sizes = sizes(guest.spec());
        var report = new ReplicaReport.DiskSizes(
                start.guest(), start.node(), start.incarnation(), start.epoch(), sizes, unused(guest, sizes.keySet()));
        if (!carries.test(report)) {
            report =
                    new ReplicaReport.DiskSizes(start.guest(), start.node(), start.incarnation(), start.epoch(), sizes);
        }
        Map<String, Long> all = new TreeMap<>(report.unused());
        all.putAll(sizes);
        reported = all;
        measured = sizes;
        if (!all.equals(guest.disks()) && carries.test(report)) {
            reports.accept(report);
        }
    }

    /** Looks at the top of the volume, and at the files that were disks before. One that is attached again stays here until it runs. */
    private Map<String, Long> unused(GuestState guest, Set<String> used) throws IOException {
        Set<String> files = new TreeSet<>(guest.disks().keySet());
        FileTree.children(live).forEach(file -> files.add(file.getFileName().toString()));
        MachineFiles.of(start.spec().machine()).firmware().forEach(files::remove);
        Stream.concat(used.stream(), discs(guest.spec())).forEach(file -> {
            files.remove(file);
            files.remove(Path.of(file).normalize().toString());
        });
        Map<String, Long> unused = new TreeMap<>();
        for (String file : files) {
            Path path = live.resolve(file);
            if (unused.size() < MOST_UNUSED
                    && MachineDisk.isInVolume(file)
                    && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(path) >= SMALLEST_DISK) {
                unused.put(file, Files.size(path));
            }
        }
        return unused;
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

    /** A size that the file system does not allow is passed over. */
    private List<MachineDisk> tooSmall(GuestSpec wanted, Map<String, Long> sizes) {
        return disks(wanted)
                .filter(disk ->
                        disk.sizeBytes() != null && disk.sizeBytes() > sizes.getOrDefault(disk.file(), Long.MAX_VALUE))
                .filter(disk -> Disks.canHave(live.resolve(disk.file()), disk.sizeBytes()))
                .toList();
    }

    private static Stream<String> discs(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.disks().stream())
                .filter(disk -> disk.kind() == MachineDisk.Kind.CDROM)
                .map(MachineDisk::file);
    }

    private static Stream<MachineDisk> disks(GuestSpec spec) {
        return Stream.ofNullable(spec.machine())
                .flatMap(machine -> machine.disks().stream())
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK);
    }
}
