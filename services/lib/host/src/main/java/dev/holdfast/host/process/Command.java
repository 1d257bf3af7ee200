package dev.holdfast.host.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A program of this machine that is run to its end: no shell, a time limit, and a limit on the output that is kept. It
 * is killed when nobody waits for it any more. Unless the caller asks, its input is empty and its errors are dropped.
 */
public final class Command {

    /** Output beyond this is read and dropped, so that the program is not held up. */
    static final int MOST_OUTPUT_BYTES = 4 << 20;

    private static final Duration USUAL_LIMIT = Duration.ofMinutes(2);
    /** A child that it left behind may keep its output open for ever. */
    private static final Duration OUTPUT_ENDS_WITHIN = Duration.ofSeconds(5);

    /**
     * How it ended.
     *
     * @param status its exit status; -1 if it was killed at its time limit
     * @param output what it wrote until then
     */
    public record Result(int status, String output) {

        public boolean succeeded() {
            return status == 0;
        }

        public boolean timedOut() {
            return status < 0;
        }
    }

    private final ProcessBuilder builder;
    private Duration limit = USUAL_LIMIT;

    private Command(List<String> words) {
        builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    public static Command of(String... words) {
        return of(List.of(words));
    }

    public static Command of(List<String> words) {
        return new Command(words);
    }

    /** Instead of two minutes. */
    public Command within(Duration limit) {
        this.limit = limit;
        return this;
    }

    /** For work that takes as long as its data is large. */
    public Command unlimited() {
        return within(Duration.ofNanos(Long.MAX_VALUE));
    }

    /** Its errors become part of its output. */
    public Command withErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** For a folder, variables or redirections. */
    public Command with(Consumer<ProcessBuilder> setting) {
        setting.accept(builder);
        return this;
    }

    /** @throws IOException if it cannot be started, or the wait is interrupted; the thread then stays interrupted */
    public Result run() throws IOException {
        try {
            return runInterruptibly();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while '" + String.join(" ", builder.command()) + "' ran");
        }
    }

    /** As {@link #run}; a program that cannot be run has failed, and its output says why. */
    public Result attempt() {
        try {
            return run();
        } catch (IOException notRun) {
            return new Result(ShortCommand.Failure.NOT_FOUND, String.valueOf(notRun.getMessage()));
        }
    }

    /** @throws IOException if it cannot be started */
    public Result runInterruptibly() throws IOException, InterruptedException {
        Process process = Priority.start(builder);
        try {
            process.getOutputStream().close();
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            Thread reader = Thread.ofPlatform()
                    .daemon()
                    .name("command-output")
                    .start(() -> read(process.getInputStream(), output));
            boolean ended = process.waitFor(limit);
            if (ended) {
                reader.join(OUTPUT_ENDS_WITHIN);
            }
            return new Result(ended ? process.exitValue() : -1, output.toString(StandardCharsets.UTF_8));
        } finally {
            // Not waited for: a process that hangs on a disk cannot end.
            process.toHandle().destroyForcibly();
        }
    }

    private static void read(InputStream from, ByteArrayOutputStream output) {
        byte[] some = new byte[8192];
        try (from) {
            for (int read = from.read(some); read >= 0; read = from.read(some)) {
                output.write(some, 0, Math.min(read, MOST_OUTPUT_BYTES - output.size()));
            }
        } catch (IOException gone) {
            // It was killed; what it wrote until then is kept.
        }
    }
}
