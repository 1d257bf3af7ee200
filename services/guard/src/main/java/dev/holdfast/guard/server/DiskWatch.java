package dev.holdfast.guard.server;

import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.disk.DiskProbe;
import dev.holdfast.host.disk.VolumesWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Finds out whether a disk of the guests hangs while the services are away, since a dead disk can take them along. It has a thread
 * of its own. The answer counts only on a log that moves, so storage that hangs under all nodes and their logs ends no guest.
 */
final class DiskWatch {
    private static final Duration LOOK = Duration.ofMillis(250);
    /** Meanwhile it only learns which devices keep a count. */
    private static final Duration LOOK_BESIDE_SERVICES = Duration.ofSeconds(2);

    private final Consumer<String> log;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("disk-watch").unstarted(this::run);
    private volatile Request.WatchDisks order;
    private volatile boolean away;
    private volatile boolean hangs;

    // Of the watch's own thread.
    private VolumesWatch volumes;
    private Duration limit;
    private boolean judges;
    private List<DiskProbe> probes = List.of();

    DiskWatch(Consumer<String> log) {
        this.log = log;
    }

    /** Its thread begins with the first disks. */
    void watch(Request.WatchDisks disks) {
        take(disks);
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    void take(Request.WatchDisks disks) {
        order = disks;
    }

    /** The disks are judged only while the services are away. Does not block. */
    void servicesAre(ServicesState services) {
        boolean were = away;
        away = services != ServicesState.RUNNING;
        if (away != were) {
            LockSupport.unpark(thread);
        }
    }

    boolean hangs() {
        return hangs;
    }

    /** The guard has expired. */
    void rest() {
        away = false;
    }

    private void run() {
        try {
            // Its code may be on the disk that hangs.
            beginProbes().forEach(DiskProbe::close);
            while (true) {
                look(Duration.ofNanos(System.nanoTime()));
                LockSupport.parkNanos((away ? LOOK : LOOK_BESIDE_SERVICES).toNanos());
            }
        } catch (RuntimeException | LinkageError unexpected) {
            // Uncaught, it would end the guard and the guests.
            hangs = false;
            log.accept("the disks are no longer watched: " + unexpected);
        }
    }

    void look(Duration now) {
        if (!order.limit().equals(limit)) {
            limit = order.limit();
            volumes = new VolumesWatch(() -> order.disks(), this::isAwaited, () -> true, limit);
        }
        volumes.look(now);
        Optional<Path> hanging = volumes.hanging();
        if (hanging.isPresent() && !hangs) {
            log.accept("the services are away, and the disk of " + hanging.get() + " hangs");
        }
        hangs = hanging.isPresent();
        // After the look, so that the time of a stall counts from here.
        if (judges != away) {
            judges = !judges;
            probes.forEach(DiskProbe::close);
            probes = judges ? beginProbes() : List.of();
        }
    }

    private boolean isAwaited(DeviceActivity.Counts counts) {
        return order.areFolders()
                ? probes.stream().anyMatch(probe -> probe.pending().isPositive())
                : judges && counts.inFlight() > 0;
    }

    /** A file system may hang above its device, which then gets no request. */
    private List<DiskProbe> beginProbes() {
        Request.WatchDisks now = order;
        return now.disks().stream()
                .filter(_ -> now.areFolders())
                .map(disk -> DiskProbe.of(disk.name(), LOOK))
                .toList();
    }
}
