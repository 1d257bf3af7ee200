package dev.holdfast.lab.bench.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a backup cost.
 *
 * @param resticBytes the most resident bytes of any one restic
 * @param javaBytes the most by which the resident bytes of the Java process grew
 */
record Cost(double seconds, double cpuSeconds, long resticBytes, long javaBytes) {

    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    /** Linux shows CPU time in this unit whatever its timer is. */
    private static final double TICKS_A_SECOND = 100;
    /** Fields of {@code /proc/PID/stat}: two for the process's own CPU time, then two for that of its ended children. */
    private static final int OWN_CPU = 14;

    private static final int CHILDRENS_CPU = 16;

    /** Runs restic to its end. No other child of this process may end meanwhile. */
    static Cost of(ProcessBuilder restic, Path log) throws IOException, InterruptedException {
        double cpuBefore = cpuSeconds(ProcessHandle.current(), CHILDRENS_CPU);
        long begun = System.nanoTime();
        long peak = 0;
        Process process =
                restic.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            while (!process.waitFor(LOOK_EVERY)) {
                peak = Math.max(peak, resticPeak(process.toHandle()));
            }
        } finally {
            process.destroy();
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (process.exitValue() != 0) {
            throw new IOException("restic exited with " + process.exitValue() + ": "
                    + Files.readString(log).strip());
        }
        return new Cost(seconds, cpuSeconds(ProcessHandle.current(), CHILDRENS_CPU) - cpuBefore, peak, 0);
    }

    /** What a Java process and its children take while the task waits for it. */
    static Cost within(ProcessHandle java, FutureTask<?> task) throws IOException, InterruptedException {
        double cpuBefore = cpuSeconds(java, OWN_CPU);
        long before = bytes(status(java), "VmRSS:");
        long begun = System.nanoTime();
        long peak = 0;
        long most = before;
        Thread waiting = Thread.ofPlatform().daemon().start(task);
        while (!waiting.join(LOOK_EVERY)) {
            peak = Math.max(peak, resticPeak(java));
            most = Math.max(most, bytes(status(java), "VmRSS:"));
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (task.state() != Future.State.SUCCESS) {
            throw new IOException(task.exceptionNow().getMessage(), task.exceptionNow());
        }
        return new Cost(
                seconds,
                cpuSeconds(java, OWN_CPU) - cpuBefore,
                peak,
                Math.max(most, bytes(status(java), "VmRSS:")) - before);
    }

    private static long resticPeak(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .map(Cost::status)
                .filter(status -> status.contains("Name:\trestic"))
                .mapToLong(status -> bytes(status, "VmHWM:"))
                .max()
                .orElse(0);
    }

    private static List<String> status(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"));
        } catch (IOException ended) {
            return List.of();
        }
    }

    private static long bytes(List<String> status, String name) {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(kb -> 1024 * Long.parseLong(kb.replaceAll("\\D", "")))
                .sum();
    }

    /** The sum from that field to the last one of CPU time. The third field is the first after the name. */
    private static double cpuSeconds(ProcessHandle process, int from) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return IntStream.rangeClosed(from, CHILDRENS_CPU + 1)
                        .mapToLong(field -> Long.parseLong(fields[field - 3]))
                        .sum()
                / TICKS_A_SECOND;
    }
}
