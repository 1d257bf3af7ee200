package dev.holdfast.lab.bench.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a program cost, with all that it started.
 *
 * @param peaks the most resident bytes of any one process, by the name of its program
 */
record Cost(double seconds, double cpuSeconds, Map<String, Long> peaks, String output) {

    private static final long LOOK_EVERY_MILLIS = 50;
    /** Linux shows CPU time in this unit whatever its timer is. */
    private static final double TICKS_A_SECOND = 100;

    /** Runs it to its end. No other child of this process may end meanwhile. */
    static Cost of(ProcessBuilder program, Path log) throws IOException, InterruptedException {
        Map<String, Long> peaks = new HashMap<>();
        double cpuBefore = cpuOfEndedChildren();
        long begun = System.nanoTime();
        Process process = program.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            while (!process.waitFor(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).forEach(each -> look(each, peaks));
            }
        } finally {
            process.destroy();
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        String output = Files.readString(log).strip();
        if (process.exitValue() != 0) {
            throw new IOException("the measured program exited with " + process.exitValue() + ": " + output);
        }
        return new Cost(seconds, cpuOfEndedChildren() - cpuBefore, peaks, output);
    }

    long peak(String program) {
        return peaks.getOrDefault(program, 0L);
    }

    private static void look(ProcessHandle process, Map<String, Long> peaks) {
        try {
            List<String> status = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"));
            String name = status.getFirst().substring("Name:".length()).strip();
            status.stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .forEach(line -> peaks.merge(name, 1024 * Long.parseLong(line.replaceAll("\\D", "")), Math::max));
        } catch (IOException ended) {
            // Its peak is that of the last look.
        }
    }

    /** Fields 16 and 17 of {@code /proc/self/stat}; the third is the first after the name. */
    private static double cpuOfEndedChildren() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[16 - 3]) + Long.parseLong(fields[17 - 3])) / TICKS_A_SECOND;
    }
}
