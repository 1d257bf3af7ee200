package dev.holdfast.operations.doctor;

import java.util.List;
import java.util.Map;

/** Whether each node gets processor, memory and disk before its guests. A node of an older release does not say. */
final class PriorityChecks {
    private static final String CPU = "cpu";
    private static final Map<String, String> REMEDIES = Map.of(
            CPU,
            "run the node as root and without 'nice', as the systemd unit holdfast@ does. Busy guests can delay it",
            "memory",
            "run the node as the systemd unit holdfast@ on cgroup v2, and keep MemoryMin=512M on that unit and on each slice above it",
            "disk",
            "give the log a disk of its own. Or run the node as the systemd unit holdfast@, and use the scheduler BFQ:"
                    + " 'echo bfq > /sys/block/DISK/queue/scheduler'");

    private PriorityChecks() {}

    /**
     * @param node one that has answered {@code GET /installed} with that text
     * @param isOneHost whether all nodes are on one machine, to try Holdfast out: then nothing needs to be done
     */
    static List<Check> of(String node, String text, boolean isOneHost) {
        return text.lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 4 && fields[0].equals("priority") && REMEDIES.containsKey(fields[2]))
                .map(fields -> check(node, fields[2], fields[3], isOneHost || fields[1].equals("on")))
                .toList();
    }

    private static Check check(String node, String resource, String found, boolean isAccepted) {
        String name = "priority-" + resource;
        if (isAccepted) {
            return Check.ok(name, node, found, "");
        }
        return resource.equals(CPU)
                ? Check.warn(name, node, found, "above the guests", REMEDIES.get(resource))
                : Check.note(name, node, found, REMEDIES.get(resource));
    }
}
