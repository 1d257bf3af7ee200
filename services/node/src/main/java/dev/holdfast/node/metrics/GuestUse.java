package dev.holdfast.node.metrics;

import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the processes of one guest use, as Linux counts it (proc_pid_stat(5), proc_pid_io(5)). A child that has ended counts for the
 * process that waited for it.
 *
 * @param readBytes null if this node may not read it, as of a guest with another account; so is writtenBytes
 */
@NullMarked
public record GuestUse(
        String guest,
        double cpuSeconds,
        long memoryBytes,
        @Nullable Long readBytes,
        @Nullable Long writtenBytes) {
    /** USER_HZ, which is the same on x86 and Arm. */
    private static final double TICKS_PER_SECOND = 100;

    /** Of utime, among the fields after the program's name. stime, cutime and cstime follow it. */
    private static final int FIRST_TIME = 11;

    private static final int TIMES = 4;

    /** A process that ends meanwhile is left out. */
    public static GuestUse measure(String guest, List<ProcessIdentity> processes) {
        long ticks = 0;
        long memory = 0;
        List<String> io = new ArrayList<>();
        for (ProcessIdentity process : processes) {
            ticks += read(process, "stat").map(GuestUse::ticksIn).orElse(0L);
            memory += NodeMemory.heldBy(process.pid());
            read(process, "io").ifPresent(io::add);
        }
        return new GuestUse(guest, ticks / TICKS_PER_SECOND, memory, sum(io, "read_bytes: "), sum(io, "write_bytes: "));
    }

    /** The program's name stands in brackets, and may have blanks and brackets itself. */
    static long ticksIn(String stat) {
        return Stream.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" "))
                .skip(FIRST_TIME)
                .limit(TIMES)
                .mapToLong(Long::parseLong)
                .sum();
    }

    private static @Nullable Long sum(List<String> files, String prefix) {
        if (files.isEmpty()) {
            return null;
        }
        return files.stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .sum();
    }

    private static Optional<String> read(ProcessIdentity process, String file) {
        try {
            return Optional.of(Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1));
        } catch (IOException endedOrForbidden) {
            return Optional.empty();
        }
    }
}
