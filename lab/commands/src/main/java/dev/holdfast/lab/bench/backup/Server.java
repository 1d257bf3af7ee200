package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.remote.Target;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * An append-only rclone on loopback.
 *
 * @param served the folder with its repositories
 */
record Server(Process process, Path served, String address) implements AutoCloseable {

    /** It guards made-up data for some minutes. */
    static final String PASSWORD = "only-for-the-benchmark";

    private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:[1-9]\\d*/");

    static Server start(Path place) throws IOException {
        Path served = Files.createDirectories(place.resolve("served"));
        Path log = place.resolve("rclone.log");
        Process process = new ProcessBuilder(
                        "rclone",
                        "serve",
                        "restic",
                        "--config=",
                        "--append-only",
                        "--cache-objects=false",
                        "--addr=127.0.0.1:0",
                        served.toAbsolutePath().toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Waiting.until(
                () -> !process.isAlive() || address(log).isPresent(), Duration.ofMinutes(1), Duration.ofMillis(50));
        Optional<String> address = address(log);
        if (address.isEmpty()) {
            process.destroyForcibly();
            throw new IOException(
                    "rclone did not start: " + Files.readString(log).strip());
        }
        return new Server(process, served, "rest:" + address.get());
    }

    static Target target(String address) {
        return new Target("bench", address, PASSWORD, null, 0);
    }

    Target target() {
        return target(address);
    }

    private static Optional<String> address(Path log) {
        try {
            return ADDRESS.matcher(Files.readString(log))
                    .results()
                    .map(MatchResult::group)
                    .findFirst();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
