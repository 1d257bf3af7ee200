package dev.holdfast.node.room;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.FillRule;
import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.host.lookup.Poller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which disks of a node fill: that of its volumes, and those of its own folder and its log where they are others. A thread
 * of its own measures what takes their room, and only while they fill.
 */
public final class RoomWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RoomWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    /** Measuring reads every folder. It is repeated seldom, or soon if the use has moved by a fiftieth of the disk. */
    private static final Duration SELDOM = Duration.ofHours(6);

    private static final Duration SOON = Duration.ofMinutes(1);
    private static final int NOTABLE_PART = 50;

    private record Measured(List<RoomUse> uses, long usedBytes, Duration at) {

        boolean isOutdated(FillingDisk disk, Duration now) {
            boolean hasMoved = Math.abs(disk.usedBytes() - usedBytes) > disk.sizeBytes() / NOTABLE_PART;
            return now.minus(at).compareTo(hasMoved ? SOON : SELDOM) >= 0;
        }
    }

    private final NodeFolder folder;
    private final Optional<String> dataset;
    private final Supplier<Duration> clock;
    private final Map<String, FillRule> rules = new HashMap<>();
    private final Poller<Map<String, Measured>> measured;
    private volatile List<FillingDisk> filling = List.of();
    private volatile int warnsAt = PoolHealth.WARNS_AT;

    /**
     * Begins at once.
     *
     * @param dataset of the volumes; empty for directories
     * @param clock only goes forward
     */
    public RoomWatch(NodeFolder folder, Optional<String> dataset, Supplier<Duration> clock) {
        this.folder = folder;
        this.dataset = dataset;
        this.clock = clock;
        readLimit();
        this.measured = new Poller<>("room-watch", EVERY, Map.of(), this::measure);
    }

    /** What was found of the volumes, with the disks that fill; null for null. For one thread. */
    public PoolHealth judge(PoolHealth volumes) {
        if (volumes == null) {
            return null;
        }
        List<FillingDisk> found = new ArrayList<>();
        see(volumes.pool(), new DiskSpace(volumes.sizeBytes(), volumes.usedBytes()), found);
        List<Path> seen = new ArrayList<>(volumes.isFolder() ? List.of(folder.volumes()) : List.of());
        for (Path part : List.of(folder.root(), folder.kafka())) {
            if (seen.stream().noneMatch(other -> DiskSpace.isShared(part, other))) {
                seen.add(part);
                see(part.toString(), spaceOf(part), found);
            }
        }
        filling = List.copyOf(found);
        return volumes.withFilling(found);
    }

    /** A node that is no voter may have no log, and a voter ends with its log's disk. */
    private static DiskSpace spaceOf(Path part) {
        try {
            return DiskSpace.of(part);
        } catch (IOException notThere) {
            return new DiskSpace(0, 0);
        }
    }

    private void see(String name, DiskSpace space, List<FillingDisk> found) {
        if (space.sizeBytes() > 0) {
            Measured known = measured.newest().get(name);
            rules.computeIfAbsent(name, FillRule::new)
                    .see(space.sizeBytes(), space.usedBytes(), warnsAt, clock.get())
                    .map(disk -> known == null ? disk : disk.withUses(known.uses()))
                    .ifPresent(found::add);
        }
    }

    private Map<String, Measured> measure(Map<String, Measured> before) throws InterruptedException {
        readLimit();
        Map<String, Measured> next = new HashMap<>();
        for (FillingDisk disk : filling) {
            Measured known = before.get(disk.name());
            boolean isDue = known == null || known.isOutdated(disk, clock.get());
            next.put(disk.name(), isDue ? new Measured(uses(disk), disk.usedBytes(), clock.get()) : known);
        }
        return next;
    }

    private List<RoomUse> uses(FillingDisk disk) throws InterruptedException {
        try {
            return PoolHealth.isFolder(disk.name())
                    ? Usage.onDisk(Path.of(disk.name()), folder, disk.usedBytes())
                    : Usage.inPool(dataset.orElseThrow(), disk.usedBytes());
        } catch (IOException | RuntimeException failed) {
            LOG.warn("cannot measure what takes the room on {}: {}", disk.name(), failed.toString());
            return List.of();
        }
    }

    /** Again and again, because a restart of the node would move its guests. */
    private void readLimit() {
        try {
            warnsAt = ConfigFile.diskWarnsAt(folder.nodeYaml()).orElse(PoolHealth.WARNS_AT);
        } catch (InvalidConfig | UncheckedIOException beingEdited) {
            // The limit stays as it was. The node's next start names the mistake.
        }
    }

    @Override
    public void close() {
        measured.close();
    }
}
