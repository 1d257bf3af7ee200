package dev.holdfast.backup.restic;

import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.guest.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** One restic process, from its start until it is gone. */
final class Run {

    /**
     * How it ended.
     *
     * @param verdict other than WORKING if it was ended for that reason
     * @param remarks from stderr
     * @param cut why the source gave no whole stream; null if it is not to blame
     */
    record Ending(int code, Watch.Verdict verdict, List<ResticStderr.Line> remarks, String cut) {

        boolean isGood() {
            return code == 0 && verdict == Watch.Verdict.WORKING;
        }

        List<String> shown() {
            return remarks.stream().map(ResticStderr.Line::shown).toList();
        }
    }

    private static final Duration LOOK_EVERY = Duration.ofMillis(100);
    private static final Duration AFTER_KILL = Duration.ofSeconds(2);
    private static final int MOST_REMARK_BYTES = 64 * 1024;

    private final Process process;
    private final Call call;
    private final RunOptions options;
    private final Watch watch;
    private final ResticStderr remarks;
    private final long startNanos = System.nanoTime();
    private final AtomicLong printed = new AtomicLong();
    private volatile boolean waitsForReader;
    private volatile String cut;
    private volatile Exception readerFailure;

    Run(Process process, Call call, Target target) {
        this.process = process;
        this.call = call;
        this.options = target.options();
        this.watch = new Watch(options);
        this.remarks = new ResticStderr(target);
    }

    /** @throws IOException if the call's output failed */
    Ending await() throws IOException, InterruptedException {
        Thread out = thread("out", () -> copy(process.getInputStream(), call.out()));
        Thread err = thread("err", () -> copy(process.getErrorStream(), new Lines(MOST_REMARK_BYTES, this::heard)));
        Thread in = thread("in", this::feed);
        try {
            Watch.Verdict verdict = watch();
            if (verdict == Watch.Verdict.SILENT
                    && call.feed() != null
                    && call.feed().waitsForSource()) {
                cut = "it gave nothing for " + DurationText.of(options.silence());
            }
            if (verdict != Watch.Verdict.WORKING) {
                // Process.destroy would close stdin, and restic would take a cut stream for a whole one.
                process.toHandle().destroy();
                process.waitFor(options.grace());
                kill();
            }
            if (!process.isAlive()) {
                out.join();
                err.join();
            }
            switch (readerFailure) {
                case IOException failed -> throw failed;
                case RuntimeException failed -> throw failed;
                case null, default -> {
                    return new Ending(process.isAlive() ? -1 : process.exitValue(), verdict, remarks.lines(), cut);
                }
            }
        } finally {
            kill();
            in.interrupt();
            // The caller's writer and reader get a moment to end, so that the caller finds them idle.
            awaitBriefly(in);
            awaitBriefly(out);
        }
    }

    private Watch.Verdict watch() throws InterruptedException {
        long readerWaits = 0;
        while (!process.waitFor(LOOK_EVERY)) {
            Map<String, Long> counters = counters();
            long written = Math.max(0, counters.getOrDefault("wchar", 0L) - printed.get());
            call.written().accept(written);
            // A slow reader, such as a pager, is no fault of the target.
            readerWaits += waitsForReader ? 1 : 0;
            long count = call.count().getAsLong() + readerWaits + (counters.isEmpty() ? busySeconds() : 0);
            Watch.Verdict verdict = watch.at(age(), counters.getOrDefault("rchar", 0L) + written, count);
            if (verdict != Watch.Verdict.WORKING) {
                return verdict;
            }
        }
        return Watch.Verdict.WORKING;
    }

    /** Bytes of all read and write calls, sockets included: see proc_pid_io(5). */
    private Map<String, Long> counters() {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "io")).stream()
                    .map(line -> line.split(": "))
                    .collect(Collectors.toMap(field -> field[0], field -> Long.parseLong(field[1])));
        } catch (IOException gone) {
            return Map.of();
        }
    }

    /** Stands in where the kernel hides the counters, as for a restic with file capabilities. */
    private long busySeconds() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
    }

    private void feed() {
        if (call.feed() != null) {
            call.feed().writeTo(process.getOutputStream());
            if (call.feed().problem().isPresent() && process.isAlive()) {
                cut = call.feed().problem().orElseThrow();
                process.toHandle().destroyForcibly();
            }
        }
    }

    private void copy(InputStream from, OutputStream to) {
        byte[] buffer = new byte[64 * 1024];
        boolean isOutput = to == call.out();
        try (from) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                printed.addAndGet(count);
                if (isOutput) {
                    waitsForReader = !call.locks();
                    to.write(buffer, 0, count);
                    waitsForReader = false;
                } else {
                    to.write(buffer, 0, count);
                }
            }
            to.flush();
        } catch (IOException | RuntimeException failed) {
            readerFailure = failed;
            process.toHandle().destroyForcibly();
        }
    }

    private void heard(String line) {
        remarks.add(line);
        watch.heard(line, age());
    }

    /** Waits a moment even when interrupted, because the caller may delete what restic writes to. */
    private void kill() {
        if (process.isAlive()) {
            process.toHandle().destroyForcibly();
            process.onExit()
                    .completeOnTimeout(process, AFTER_KILL.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private static void awaitBriefly(Thread thread) {
        try {
            thread.join(AFTER_KILL);
        } catch (InterruptedException again) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private static Thread thread(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name("restic-" + name).start(work);
    }
}
