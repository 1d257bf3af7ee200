package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.ControlGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Whether this node gets processor, memory and disk before its guests, as the kernel tells it.
 *
 * @param proc where procfs is
 * @param sys where sysfs is
 * @param group the cgroup of this process; one that does not exist without cgroup v2
 */
record PriorityFacts(Path proc, Path sys, Path group) {
    private static final int ORDINARY_WEIGHT = 100;
    private static final int SCHED_RR = 2;

    /** Fields of a stat line, counted from the first one after the command's name. */
    private static final int NICE = 16;

    private static final int POLICY = 38;

    record Fact(boolean inForce, String found) {}

    /** One line of tab-separated fields for each: {@code priority}, {@code on} or {@code off}, the resource, what was found. */
    static String here(NodeFolder folder) {
        Path group = ControlGroup.own().map(ControlGroup::folder).orElse(Path.of("/proc/self/none"));
        PriorityFacts facts = new PriorityFacts(Path.of("/proc"), Path.of("/sys"), group);
        String guard = text(folder.run().resolve("guard.pid")).split(" ")[0];
        return line("cpu", facts.processor(guard))
                + line("memory", facts.memory())
                + line("disk", facts.disk(device(folder.kafka()), device(folder.volumes())));
    }

    private static String line(String resource, Fact fact) {
        return String.join("\t", "priority", fact.inForce() ? "on" : "off", resource, fact.found()) + "\n";
    }

    Fact processor(String guardPid) {
        Fact guard = stat(guardPid, POLICY) == SCHED_RR ? new Fact(true, "real-time priority") : nice(guardPid);
        long weight = number(group.resolve("cpu.weight"));
        // Without a leaf of its own, the weight is that of node and guests together.
        Fact node = weight > 0 && isLeaf() ? new Fact(weight > ORDINARY_WEIGHT, "cpu.weight " + weight) : nice("self");
        return new Fact(
                guard.inForce() && node.inForce(), "the guard has " + guard.found() + ", the node " + node.found());
    }

    private Fact nice(String pid) {
        int nice = stat(pid, NICE);
        boolean sharesBySession = !Files.exists(group.resolve("cpu.weight"))
                && number(proc.resolve("sys/kernel/sched_autogroup_enabled")) == 1;
        String session = text(proc.resolve(pid).resolve("autogroup"));
        if (nice < 0 && sharesBySession && session.matches(".* nice \\d+")) {
            return new Fact(false, "nice " + nice + " in an ordinary session");
        }
        return new Fact(nice < 0, "nice " + nice);
    }

    Fact memory() {
        if (!isLeaf() || !Files.exists(group.resolve("memory.min"))) {
            return new Fact(false, "the node has no cgroup of its own with the memory controller");
        }
        long least = Long.MAX_VALUE;
        // The root has no such file.
        for (Path each = group; Files.exists(each.resolve("memory.min")); each = each.getParent()) {
            Path file = each.resolve("memory.min");
            least = Math.min(least, text(file).equals("max") ? Long.MAX_VALUE : number(file));
            if (least == 0) {
                return new Fact(false, "memory.min of " + each.getFileName() + " is 0");
            }
        }
        return new Fact(true, "memory.min " + (least >> 20) + " MiB");
    }

    /** The devices are given as {@code major:minor}. */
    Fact disk(String logDevice, String volumesDevice) {
        List<Path> disks = disksOf(sys.resolve("dev/block").resolve(logDevice));
        List<Path> ofVolumes = disksOf(sys.resolve("dev/block").resolve(volumesDevice));
        if (disks.isEmpty()) {
            return new Fact(false, "the log is on a file system that ignores weights, such as ZFS");
        }
        if (!ofVolumes.isEmpty() && Collections.disjoint(disks, ofVolumes)) {
            return new Fact(true, "the log shares no disk with the volumes");
        }
        for (Path disk : disks) {
            boolean hasBfq = text(disk.resolve("queue/scheduler")).contains("[bfq]");
            String costModel = text(disk.resolve("dev")) + " enable=1";
            if (!hasBfq
                    && text(sys.resolve("fs/cgroup/io.cost.qos"))
                            .lines()
                            .noneMatch(line -> line.startsWith(costModel))) {
                return new Fact(false, "the scheduler of " + disk.getFileName() + " ignores weights");
            }
            if (!isLeaf() || number(group.resolve(hasBfq ? "io.bfq.weight" : "io.weight")) <= ORDINARY_WEIGHT) {
                return new Fact(false, "the node has no cgroup with a raised weight for " + disk.getFileName());
            }
        }
        return new Fact(true, "the disks of the log follow the node's weight");
    }

    /** The whole disks below a partition, an array or a logical volume. */
    private static List<Path> disksOf(Path device) {
        try {
            Path real = device.toRealPath();
            if (Files.exists(real.resolve("partition"))) {
                return disksOf(real.getParent());
            }
            List<Path> below = FileTree.children(real.resolve("slaves"));
            return below.isEmpty()
                    ? List.of(real)
                    : below.stream().flatMap(each -> disksOf(each).stream()).toList();
        } catch (IOException noBlockDevice) {
            return List.of();
        }
    }

    /** See makedev(3). */
    private static String device(Path folder) {
        try {
            long number = (Long) Files.getAttribute(folder, "unix:dev");
            return (number >> 8 & 0xfff) + ":" + (number & 0xff | number >> 12 & 0xfff00);
        } catch (IOException missing) {
            return "0:0";
        }
    }

    private boolean isLeaf() {
        return new ControlGroup(group).isNodeLeaf();
    }

    private int stat(String pid, int field) {
        String line = pid.isEmpty() ? "" : text(proc.resolve(pid).resolve("stat"));
        return line.isEmpty()
                ? 0
                : Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ")[field]);
    }

    /** The first one in the file; 0 for none. */
    private static long number(Path file) {
        return Pattern.compile("\\d{1,18}")
                .matcher(text(file))
                .results()
                .mapToLong(found -> Long.parseLong(found.group()))
                .findFirst()
                .orElse(0);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException missing) {
            return "";
        }
    }
}
