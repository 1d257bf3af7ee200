package dev.holdfast.operations.imports;

import dev.holdfast.operations.drill.IfStopped;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A program of this host, run to its end. It ends with this process. */
public final class Tool {

    /**
     * How it ended.
     *
     * @param said what it wrote to its errors, without the space around it
     */
    public record Result(int status, String output, String said) {}

    /** Reads what a program writes, to its end. */
    interface Output {
        void read(InputStream output) throws IOException;
    }

    private Tool() {}

    public static Result run(List<String> command) {
        StringBuilder output = new StringBuilder();
        Result ended = run(command, stdout -> output.append(new String(stdout.readAllBytes(), StandardCharsets.UTF_8)));
        return new Result(ended.status(), output.toString(), ended.said());
    }

    static Result run(List<String> command, Output reader) {
        return run(command, reader, _ -> { });
    }

    /** @param watcher watches it in this thread before its output is read */
    static Result run(List<String> command, Output reader, Consumer<Process> watcher) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put("LC_ALL", "C.UTF-8");
            Process process = builder.start();
            IfStopped end = new IfStopped(process::destroyForcibly);
            try {
                process.getOutputStream().close();
                CompletableFuture<String> said = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
                watcher.accept(process);
                reader.read(process.getInputStream());
                return new Result(process.waitFor(), "", said.join().strip());
            } finally {
                process.destroyForcibly();
                end.close();
            }
        } catch (IOException failed) {
            throw Failure.failed("'" + String.join(" ", command) + "' could not be run: " + failed.getMessage(), failed);
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    private static String text(InputStream stream) {
        try {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
