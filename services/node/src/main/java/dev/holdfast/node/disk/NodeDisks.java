package dev.holdfast.node.disk;

import dev.holdfast.broker.PeerDisks;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Timing;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.disk.DiskProbe;
import dev.holdfast.host.disk.VolumesWatch;
import dev.holdfast.host.lookup.Poller;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.pool.PoolDevices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether the disks answer that hold a node's part of the log, its own files and its volumes. */
public final class NodeDisks implements AutoCloseable {

    /** Clients wait while the disk of the log or of the volumes hangs; that of the node's own files may take minutes. */
    private static final Duration OFTEN = Duration.ofMillis(500);
    private static final Duration SELDOM = Duration.ofSeconds(2);
    private static final Duration BETWEEN_LOOKUPS = Duration.ofMinutes(1);
    private static final Duration ZFS_ANSWERS_WITHIN = Duration.ofSeconds(15);

    private final List<DiskProbe> probes = new ArrayList<>();
    private final PeerDisks others;
    /** Which disks hold the volumes. The lookup may hang with them. */
    private final Poller<List<DeviceActivity>> disks;
    private final VolumesWatch volumes;
    private final DiskNotice notice;

    public NodeDisks(NodeConfig config, NodeFolder folder) {
        probes.add(DiskProbe.of(folder.machine(), SELDOM));
        Optional<String> dataset = config.cluster().datasetOf(config.node());
        Predicate<DeviceActivity.Counts> awaited;
        Poller.Lookup<List<DeviceActivity>> lookup;
        if (dataset.isPresent()) {
            PoolDevices pool = new PoolDevices(new ZfsCommand(ZFS_ANSWERS_WITHIN), dataset.get());
            lookup = _ -> pool.online().stream().flatMap(device -> DeviceActivity.of(device).stream()).toList();
            awaited = counts -> counts.inFlight() > 0;
        } else {
            // A file system may hang above its device, which then gets no request.
            DiskProbe probe = DiskProbe.of(folder.volumes(), OFTEN);
            probes.add(probe);
            lookup = _ -> DeviceActivity.under(folder.volumes()).stream().toList();
            awaited = _ -> probe.pending().isPositive();
        }
        disks = new Poller<>("volume-disks", BETWEEN_LOOKUPS, List.of(), lookup);
        if (config.isVoter()) {
            probes.add(DiskProbe.of(folder.kafka(), OFTEN));
        }
        others = new PeerDisks(config);
        Duration limit = Timing.named(config.cluster().profile()).slowDisk();
        volumes = new VolumesWatch(disks::newest, awaited, others::majorityAnswers, limit);
        notice = new DiskNotice(folder.run(), () -> new Request.WatchDisks(disks.newest(), dataset.isEmpty(), limit));
        volumes.start();
    }

    /** The folder of the volumes or the device of their pool, if it hangs, so that guests can neither be stopped nor started. */
    public Optional<Path> hanging() {
        return volumes.hanging();
    }

    /**
     * By folder or device for how many milliseconds a write has been waited for, 0 if none is, and what the newest one took, or has
     * taken until now.
     */
    public String text() {
        Map<Path, String> lines = new LinkedHashMap<>();
        probes.forEach(probe -> lines.put(probe.folder(), line(probe.folder(), probe.pending(), probe.latest())));
        volumes.stalled().forEach((device, time) -> lines.putIfAbsent(device, line(device, time, time)));
        return String.join("", lines.values());
    }

    private static String line(Path disk, Duration pending, Duration latest) {
        return disk + "\t" + pending.toMillis() + "\t" + latest.toMillis() + "\n";
    }

    @Override
    public void close() {
        notice.close();
        volumes.close();
        disks.close();
        others.close();
        probes.forEach(DiskProbe::close);
    }
}
