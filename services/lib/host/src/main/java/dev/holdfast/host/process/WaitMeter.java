package dev.holdfast.host.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures how long the host keeps processes waiting for a processor or a disk (proc(5)). For one thread. */
public final class WaitMeter {
    private static final int MOST_THREADS = 2000;

    /** What a thread has run, and waited for a processor. A wait counts only once it is over. */
    private record Nanos(long ran, long waited) {}

    private final Path proc;
    private Map<Path, Nanos> before = Map.of();

    public WaitMeter() {
        this(Path.of("/proc"));
    }

    WaitMeter(Path proc) {
        this.proc = proc;
    }

    /** The process and its descendants, without a look at all other processes. */
    public List<Long> family(long pid) {
        List<Long> family = new ArrayList<>(List.of(pid));
        for (int next = 0; next < family.size() && family.size() < MOST_THREADS; next++) {
            for (Path thread : threads(family.get(next))) {
                Arrays.stream(read(thread.resolve("children")).split("\\s+"))
                        .filter(child -> !child.isEmpty())
                        .forEach(child -> family.add(Long.parseLong(child)));
            }
        }
        return family;
    }

    /** The longest wait of any thread of these processes since the last look, which was that long ago. */
    public Duration look(List<Long> pids, Duration since) {
        Map<Path, Nanos> now = new HashMap<>();
        long longest = 0;
        for (Path thread : pids.stream()
                .flatMap(pid -> threads(pid).stream())
                .limit(MOST_THREADS)
                .toList()) {
            String[] fields = read(thread.resolve("schedstat")).split(" ");
            String stat = read(thread.resolve("stat"));
            int state = stat.lastIndexOf(')');
            boolean waitsNow = stat.startsWith(") D", state);
            if (fields.length > 1) {
                Nanos last = before.getOrDefault(thread, new Nanos(-1, 0));
                Nanos next = new Nanos(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
                now.put(thread, next);
                longest = Math.max(longest, next.waited() - last.waited());
                waitsNow |= stat.startsWith(") R", state) && next.ran() == last.ran();
            }
            longest = waitsNow ? since.toNanos() : longest;
        }
        before = now;
        return Duration.ofNanos(Math.min(longest, since.toNanos()));
    }

    private List<Path> threads(long pid) {
        File[] threads = proc.resolve(pid + "/task").toFile().listFiles();
        return threads == null
                ? List.of()
                : Arrays.stream(threads).map(File::toPath).toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}
