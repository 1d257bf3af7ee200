package dev.holdfast.operations.doctor;

import dev.holdfast.view.output.Size;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares what guests need on all nodes that may run them: a program that is missing on one, or has another version there,
 * is found out at the next failover otherwise.
 */
public final class InstalledChecks {

    private static final String MISSING = "missing";

    /** What the nodes say of one thing. */
    private record Need(String kind, String guest, String what) {}

    private InstalledChecks() {}

    /**
     * @param texts by node what it answers to {@code GET /installed}; nodes that do not are not in it
     * @param isOneHost whether all nodes are on one machine, most often somebody's own to try it out
     */
    public static List<Check> of(Map<String, String> texts, boolean isOneHost) {
        Map<Need, Map<String, String>> needs = new LinkedHashMap<>();
        new TreeMap<>(texts).forEach((node, text) -> text.lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 4)
                .forEach(fields -> needs.computeIfAbsent(new Need(fields[0], fields[1], fields[2]), any -> new TreeMap<>())
                        .put(node, fields[3])));
        List<Check> checks = new ArrayList<>();
        needs.forEach((need, there) -> {
            boolean same = there.values().stream().distinct().count() == 1;
            boolean nowhere = same && there.containsValue(MISSING);
            switch (need.kind()) {
                case "libc" -> checks.add(Check.of(same ? Verdict.OK : Verdict.WARN, "libc", Check.CLUSTER,
                        described(there), "the same on all nodes",
                        "different versions can sort text differently. Rebuild a database's text indexes after it moves (REINDEX)"));
                case "guard" -> there.forEach((node, memory) -> checks.add(guardMemory(node, memory, isOneHost)));
                case "commit" -> there.forEach((node, room) -> checks.add(commit(node, room)));
                case "user" -> checks.add(Check.of(same && !nowhere ? Verdict.OK : Verdict.WARN, "user", need.guest(),
                        need.what() + " is " + described(there), "present with the same UID and GID on all nodes that may run the guest",
                        "create the user, or give it the same IDs on all nodes (usermod -u, groupmod -g, then chown its files)"));
                case "keys" -> checks.add(Check.note("keys", need.guest(),
                        "the guest runs as the node's user and can read the keys of " + String.join(", ", there.keySet()),
                        "give the guest its own account: './holdfast guest set " + need.guest() + " user=NAME'"));
                case "zone" -> checks.add(Check.of(same ? Verdict.OK : Verdict.WARN, "zone", need.guest(),
                        "its clock shows local time, which is " + described(there), "the same time zone on all nodes that may run the guest",
                        "its clock jumps at each start on another node. Run 'timedatectl set-timezone' with the same zone on all of them"));
                case "path" -> {
                    if (!same) {
                        checks.add(Check.warn("program", need.guest(), need.what() + ": " + described(there),
                                "the same on all nodes that may run the guest",
                                "install the same version on all nodes, or list the nodes that have it in nodes.allowed"));
                    }
                }
                default -> { }
            }
        });
        return checks;
    }

    /** One whose memory was paged out may be too late for its guests. */
    private static Check guardMemory(String node, String memory, boolean isOneHost) {
        if (!memory.equals("pageable")) {
            return Check.ok("guard-memory", node, memory, "locked");
        }
        return new Check("guard-memory", node, isOneHost ? Verdict.OK : Verdict.WARN, "the guard may be paged out", "locked",
                "start the node with unlimited locked memory (ulimit -l unlimited), as the systemd unit holdfast@ does");
    }

    /** @param room free and needed bytes */
    private static Check commit(String node, String room) {
        long[] bytes = Arrays.stream(room.split(" ")).mapToLong(Long::parseLong).toArray();
        Verdict verdict = bytes[0] < bytes[1] ? Verdict.FAIL : bytes[0] < 2 * bytes[1] ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, "commit", node,
                Size.of(bytes[0]) + " of memory can still be committed (vm.overcommit_memory=2)",
                "2 × " + Size.of(bytes[1]) + ", the memory needed to start a process",
                "run 'sysctl vm.overcommit_memory=0' or raise vm.overcommit_ratio. Guests cannot start without this memory");
    }

    private static String described(Map<String, String> there) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        there.forEach((node, value) -> nodes.computeIfAbsent(value, any -> new ArrayList<>()).add(node));
        return nodes.size() == 1
                ? nodes.keySet().iterator().next()
                : nodes.entrySet().stream()
                        .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
                        .collect(Collectors.joining("; "));
    }
}
