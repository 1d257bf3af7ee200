package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.operations.local.DiskUsage;
import dev.holdfast.view.output.Size;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Names what takes the most room in a node's folder. */
final class LargestFiles {

    private static final int NAMED = 3;

    private LargestFiles() {}

    /**
     * Adds them to the advice of a check that found too little room.
     *
     * @param top the node's folder, or the part of it that is on that disk
     */
    static Check addTo(Check room, NodeFolder node, Path top) {
        if (room.verdict() == Verdict.OK) {
            return room;
        }
        Map<Path, Long> sizes = DiskUsage.of(top, top.equals(node.root()) ? 2 : 1);
        // Nobody should delete a part of the log by hand.
        sizes.keySet().removeIf(path -> node.kafka().equals(path.getParent()));
        Set<Path> parents = sizes.keySet().stream().map(Path::getParent).collect(Collectors.toSet());
        String largest = sizes.entrySet().stream()
                .filter(each -> !parents.contains(each.getKey()))
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .limit(NAMED)
                .map(each -> each.getKey() + " (" + Size.of(each.getValue()) + ")")
                .collect(Collectors.joining(", "));
        String heading = sizes.containsKey(top) ? ". Largest in the node's folder: " : ". Largest found in a one-second search: ";
        return largest.isEmpty()
                ? room
                : new Check(room.name(), room.where(), room.verdict(), room.measured(), room.limit(), room.advice() + heading + largest);
    }
}
