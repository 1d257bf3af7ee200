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

    /** A thread's state, and the nanoseconds that it has run and waited for a processor. A wait counts only once it is over. */
    private record Sample(boolean isRunnable, boolean waitsForDisk, long ran, long waited) {
        static final Sample NONE = new Sample(false, false, -1, 0);
    }

    private final Path proc;
    private Map<Path, Sample> before = Map.of();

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
        Map<Path, Sample> now = samples(pids);
        long longest = 0;
        for (Map.Entry<Path, Sample> thread : now.entrySet()) {
            Sample last = before.getOrDefault(thread.getKey(), Sample.NONE);
            Sample next = thread.getValue();
            boolean waitsNow = next.waitsForDisk() || next.isRunnable() && next.ran() == last.ran();
            longest = Math.max(longest, waitsNow ? since.toNanos() : next.waited() - last.waited());
        }
        before = now;
        return Duration.ofNanos(Math.min(longest, since.toNanos()));
    }

    /**
     * The longest wait of a short command or its descendants, by a single look. The waits of its ended children are not known, nor
     * is one that still lasts. So a thread that could run now is taken to have waited whenever it did not run.
     *
     * @param age how long ago it was started
     */
    public Duration sinceStart(long pid, Duration age) {
        long longest = 0;
        for (Sample thread : samples(family(pid)).values()) {
            long waited = thread.isRunnable() ? age.toNanos() - thread.ran() : thread.waited();
            longest = Math.max(longest, thread.waitsForDisk() ? age.toNanos() : waited);
        }
        return Duration.ofNanos(Math.min(longest, age.toNanos()));
    }

    private Map<Path, Sample> samples(List<Long> pids) {
        Map<Path, Sample> samples = new HashMap<>();
        pids.stream()
                .flatMap(pid -> threads(pid).stream())
                .limit(MOST_THREADS)
                .forEach(thread -> samples.put(thread, sample(thread)));
        return samples;
    }

    private static Sample sample(Path thread) {
        String[] fields = read(thread.resolve("schedstat")).split(" ");
        String stat = read(thread.resolve("stat"));
        int state = stat.lastIndexOf(')');
        boolean waitsForDisk = stat.startsWith(") D", state);
        return fields.length > 1
                ? new Sample(
                        stat.startsWith(") R", state),
                        waitsForDisk,
                        Long.parseLong(fields[0]),
                        Long.parseLong(fields[1]))
                : new Sample(false, waitsForDisk, -1, 0);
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
