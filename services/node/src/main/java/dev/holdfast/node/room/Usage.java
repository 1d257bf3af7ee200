package dev.holdfast.node.room;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.node.RoomUse.Kind;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.VolumeLayout;
import dev.holdfast.storage.volume.VolumeName;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import dev.holdfast.storage.zfs.command.ZfsNumber;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures what takes the room on a disk of a node. Another process does it, which can be left behind if the disk hangs. */
final class Usage {

    /** A warning is sent after a minute, and should have the figures. */
    private static final Duration WITHIN = Duration.ofSeconds(45);

    private static final Pattern DU_LINE = Pattern.compile("(\\d{1,18})\t([^\0]+)\0");

    private Usage() {}

    /** On the file system of that folder. What is not measured in time is left out. */
    static List<RoomUse> onDisk(Path disk, NodeFolder node, long usedBytes) throws IOException, InterruptedException {
        Map<String, Kind> parts = new LinkedHashMap<>();
        parts(disk, node).forEach((part, kind) -> {
            if (DiskSpace.isShared(disk, part)) {
                parts.put(part.toString(), kind);
            }
        });
        Map<Kind, Long> sizes = new EnumMap<>(Kind.class);
        if (parts.isEmpty()) {
            return withOther(sizes, usedBytes);
        }
        List<String> du = new ArrayList<>(List.of("nice", "-n", "19", "du", "-0sxD", "-B1", "--"));
        du.addAll(parts.keySet());
        Command.Result result = Command.of(du).within(WITHIN).runInterruptibly();
        DU_LINE.matcher(result.output())
                .results()
                .filter(line -> parts.containsKey(line.group(2)))
                .forEach(line -> sizes.merge(parts.get(line.group(2)), Long.valueOf(line.group(1)), Long::sum));
        return result.timedOut() || sizes.isEmpty() ? RoomUse.largest(sizes, usedBytes) : withOther(sizes, usedBytes);
    }

    private static Map<Path, Kind> parts(Path disk, NodeFolder node) throws IOException {
        Map<Path, Kind> parts = new LinkedHashMap<>();
        parts.put(node.kafka(), Kind.JOURNAL);
        if (!disk.equals(node.volumes())) {
            return parts;
        }
        parts.put(node.volumes().resolve(MirrorStore.FOLDER), Kind.WRITE_LOGS);
        List<VolumeLayout> guests = FileTree.children(node.volumes()).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(VolumeName::isValid)
                .map(guest -> VolumeLayout.of(node.volumes(), guest))
                .toList();
        guests.forEach(guest -> parts.put(guest.aside(), Kind.BRANCHES));
        guests.stream()
                .flatMap(guest -> Stream.of(
                        guest.snapshots(), guest.replicas(), guest.images(), guest.standby(), guest.prepared()))
                .forEach(part -> parts.put(part, Kind.SNAPSHOTS));
        guests.forEach(guest -> parts.put(guest.live(), Kind.VOLUMES));
        return parts;
    }

    /** In the pool of the node's dataset. */
    static List<RoomUse> inPool(String dataset, long usedBytes) throws IOException {
        List<String> get = List.of("zfs", "get", "-Hpr", "-o", "name,property,value", "used,usedbysnapshots", dataset);
        return inPool(dataset, new ZfsCommand(WITHIN).run(get), usedBytes);
    }

    static List<RoomUse> inPool(String dataset, List<String> lines, long usedBytes) {
        Map<Kind, Long> sizes = new EnumMap<>(Kind.class);
        for (String line : lines) {
            String[] words = line.split("\t");
            Kind kind = kindOf(words[0].substring(dataset.length()));
            long bytes = kind == Kind.OTHER ? 0 : ZfsNumber.parse(words[2].strip());
            if (words[1].equals("used")) {
                sizes.merge(kind, bytes, Long::sum);
            } else if (kind == Kind.VOLUMES) {
                sizes.merge(Kind.VOLUMES, -bytes, Long::sum);
                sizes.merge(Kind.SNAPSHOTS, bytes, Long::sum);
            }
        }
        return withOther(sizes, usedBytes);
    }

    /** Snapshots and children are part of what their dataset uses, so they do not count again. */
    private static Kind kindOf(String belowRoot) {
        if (belowRoot.equals("/_mirror")) {
            return Kind.WRITE_LOGS;
        }
        if (belowRoot.matches("/[^/]+/(aside|branch)-[^/@#]+")) {
            return Kind.BRANCHES;
        }
        if (belowRoot.matches("/[^/]+/replica")) {
            return Kind.SNAPSHOTS;
        }
        return belowRoot.matches("/[^/]+/live") ? Kind.VOLUMES : Kind.OTHER;
    }

    private static List<RoomUse> withOther(Map<Kind, Long> sizes, long usedBytes) {
        sizes.put(
                Kind.OTHER,
                usedBytes - sizes.values().stream().mapToLong(Long::longValue).sum());
        return RoomUse.largest(sizes, usedBytes);
    }
}
