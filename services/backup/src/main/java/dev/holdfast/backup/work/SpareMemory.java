package dev.holdfast.backup.work;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.NodeMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory that a proof may take: what is available, less what guests would need here after the loss of one more node. */
final class SpareMemory {

    /** What is counted for a guest that is no machine and has no memory limit. */
    static final long ALLOWANCE_BYTES = 256L << 20;

    private static final Path CGROUP = Path.of("/sys/fs/cgroup");

    private SpareMemory() {}

    /** Bytes for the guests that could come to the node: those of the other node that runs most, and those that run nowhere yet. */
    static long reserved(String node, Collection<GuestState> guests) {
        long unplaced = 0;
        Map<String, Long> byNode = new HashMap<>();
        for (GuestState guest : guests) {
            if (!guest.isWanted() || !guest.spec().allows(node)) {
                continue;
            }
            if (!(guest.phase() instanceof GuestPhase.Running running)) {
                unplaced += needs(guest.spec());
            } else if (!running.runner().node().equals(node)) {
                byNode.merge(running.runner().node(), needs(guest.spec()), Long::sum);
            }
        }
        return unplaced
                + byNode.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private static long needs(GuestSpec spec) {
        if (spec.machine() != null) {
            return spec.machine().memoryBytes();
        }
        return spec.limits() == null || spec.limits().memoryBytes() == null
                ? ALLOWANCE_BYTES
                : spec.limits().memoryBytes();
    }

    /** Bytes that this machine, or this container, can give now. 0 if the kernel does not say. */
    static long available() {
        return available(NodeMemory.now(), text(CGROUP.resolve("memory.max")), text(CGROUP.resolve("memory.stat")));
    }

    /** The same from the texts of its cgroup. Only a container has a limit at the root of its cgroups. */
    static long available(NodeMemory memory, String limit, String stat) {
        long ofMachine = memory.available();
        if (!limit.strip().matches("[0-9]{1,18}")) {
            return ofMachine;
        }
        return Math.clamp(Long.parseLong(limit.strip()) - number(stat, "anon") - number(stat, "shmem"), 0, ofMachine);
    }

    private static long number(String text, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " +([0-9]{1,18})").matcher(text);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException none) {
            return "";
        }
    }
}
