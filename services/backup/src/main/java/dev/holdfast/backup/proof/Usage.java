package dev.holdfast.backup.proof;

import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.WaitMeter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** What the processes of a copy take of the node, and how long the node has kept them waiting (proc(5)). */
final class Usage {

    private final WaitMeter meter = new WaitMeter();
    private Duration waited = Duration.ZERO;

    /** Bytes that cannot be dropped: the processes' own memory, and the files in folders that are in memory. */
    static long memory(List<ProcessEntry> processes, List<Path> scratch) {
        long bytes = 0;
        for (ProcessEntry process : processes) {
            bytes += read(Path.of("/proc/" + process.pid(), "smaps_rollup"))
                    .lines()
                    .filter(line -> line.startsWith("Pss_Anon:")
                            || line.startsWith("Pss_Shmem:")
                            || line.startsWith("SwapPss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        }
        for (Path folder : processes.isEmpty() ? List.<Path>of() : scratch) {
            File inside = new File("/proc/" + processes.getFirst().pid() + "/root" + folder);
            long total = inside.getTotalSpace();
            long free = inside.getFreeSpace();
            // Both are 0 once it has ended.
            bytes += inside.exists() ? total - free : 0;
        }
        return bytes;
    }

    /** The time in which a thread of it waited for a processor or a disk. */
    Duration waited() {
        return waited;
    }

    /** Counts the longest wait of any thread since the last look, which was that long ago. */
    void look(List<ProcessEntry> processes, Duration since) {
        waited = waited.plus(meter.look(
                processes.stream().map(process -> (long) process.pid()).toList(), since));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}
