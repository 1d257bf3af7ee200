package dev.holdfast.host.lookup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of this node, in bytes. Linux counts the cache of ZFS as used, though it shrinks on demand.
 *
 * @param available what can be had without swapping; 0 if the kernel does not say
 */
public record NodeMemory(long total, long available) {

    private static final long KIB = 1024;
    private static final Path CGROUP = Path.of("/sys/fs/cgroup");

    public static NodeMemory now() {
        return of(text(Path.of("/proc/meminfo")), text(Path.of("/proc/spl/kstat/zfs/arcstats")));
    }

    /** From the texts of those files. A line of the second has a name, a type and a value. */
    public static NodeMemory of(String meminfo, String arcstats) {
        long total = number(meminfo, "MemTotal:") * KIB;
        long cache = Math.max(0, number(arcstats, "size +[0-9]+") - number(arcstats, "c_min +[0-9]+"));
        // A container may see its own memory and the cache of its host.
        return new NodeMemory(total, Math.min(total, number(meminfo, "MemAvailable:") * KIB + cache));
    }

    /** What this machine, or this container, can give now. */
    public static long spare() {
        return now().within(text(CGROUP.resolve("memory.max")), text(CGROUP.resolve("memory.stat")));
    }

    /** The same from the texts of its cgroup. Only a container has a limit at the root of its cgroups. */
    public long within(String limit, String stat) {
        return limit.strip().matches("[0-9]{1,18}")
                ? Math.clamp(Long.parseLong(limit.strip()) - number(stat, "anon") - number(stat, "shmem"), 0, available)
                : available;
    }

    /** What the process holds and the kernel cannot take back; 0 if it is gone. */
    public static long heldBy(long pid) {
        String status = text(Path.of("/proc", Long.toString(pid), "status"));
        return (number(status, "RssAnon:") + number(status, "RssShmem:")) * KIB;
    }

    private static long number(String text, String before) {
        Matcher line = Pattern.compile("(?m)^" + before + "[ \t]+([0-9]{1,15})").matcher(text);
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
