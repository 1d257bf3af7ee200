package dev.holdfast.backup;

import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.ParentBound;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A target on a real append-only server on loopback. One server serves all tests of a JVM, and each target is a folder of its own there.
 *
 * <p>Its catalogue has a key with the cheapest scrypt parameters, which the guests' repositories inherit. That saves half a second in each
 * run of restic.
 */
public final class TestTarget {

    public static final String PASSWORD = "test-only-repository-password";
    /** The server's password, with characters that an address has to escape. */
    public static final String LOGIN_PASSWORD = "test-only/l@gin pass";

    private static final String SALT =
            "9bWUpjtLXRX2vf3XoAP4zvRb+9LOFtgt44dIIF3lGeBqSPpWgxdMrlKJIKT57ZBm5OQgupbhJkQBiPaSbnecbw==";
    private static final String MASTER_KEY =
            "6fY2cgCELTJZCyoVqY9KV6KNw2lIhEomq4JvQgse0p0dSpeZ55mxLJjL7jZ46UCfrW3ZVeNg+snzAklcS/AE76XqVnSB8Ziea1wC/kpOnXojnf"
                    + "+ZieEMv10FGb0hCrZqLDXtXiuxV0a2+aHQZ+ow3s2YhJaWxyvYR4OCYmSAQUCPZybJBBJh53wGs9letDyzCYsm4UMXvoyaClDYjGltgQ==";
    private static final String CONFIG =
            "mHmAMlq2dNr/w+eZ9FDvc51vY+tJMxvUJKla6GjTlUweBaTj9btj6pLYWtqeTbxaZKFBy/yH19tply6w1xekFiNl3GIEsmhpztEezj0i74T9Ih"
                    + "C496dUPBSKYrrBfl5xoSTIdhd7SuIi2mEkxOeE/D4TJLw7K/JsCs4pFVUG1DgQAGgeeTuS2sRedgqxI+oqIF8xMkOf99pFomA=";

    private static Server shared;

    private final Server server;
    private final Path folder;

    private TestTarget(Server server) throws IOException {
        this.server = server;
        this.folder = Files.createTempDirectory(server.root(), "t");
    }

    /** A new target with a catalogue and no guests. Skips the test if restic or rclone is missing. */
    public static TestTarget create() {
        TestTarget target = empty();
        target.seed(Catalogue.NAME);
        return target;
    }

    /** A new target without a catalogue. */
    public static synchronized TestTarget empty() {
        needTools();
        try {
            if (shared == null) {
                shared = Server.start(List.of("--append-only"));
            }
            return new TestTarget(shared);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A new target with a catalogue, on a server of its own with these flags for rclone. It is append-only only if they say so. */
    public static TestTarget onOwnServer(String... flags) throws IOException {
        needTools();
        TestTarget target = new TestTarget(Server.start(List.of(flags)));
        target.seed(Catalogue.NAME);
        return target;
    }

    public static void needTools() {
        for (String tool : List.of("restic", "rclone")) {
            Assumptions.assumeTrue(
                    Stream.of(System.getenv("PATH").split(":"))
                            .anyMatch(place -> Files.isExecutable(Path.of(place, tool))),
                    "no " + tool + " here: infra/ci/prepare installs it (apt-get install " + tool + ")");
        }
    }

    /** As a node has it: named vault, through the server. */
    public Target target() {
        String login = "node:"
                + URLEncoder.encode(LOGIN_PASSWORD, StandardCharsets.UTF_8).replace("+", "%20");
        return new Target(
                "vault",
                "rest:" + server.url().replace("://", "://" + login + "@") + folder.getFileName(),
                PASSWORD,
                null,
                0);
    }

    /** The same repositories with full rights. */
    public Target fullRights() {
        return new Target("vault", folder.toString(), PASSWORD, null, 0);
    }

    /** Where the repositories lie. */
    public Path folder() {
        return folder;
    }

    /** Writes the file that a person would have for {@link #target}. */
    public Path writeFile(Path file) throws IOException {
        return Files.writeString(file, TargetFile.text(target()));
    }

    /** Makes an empty repository without running restic. The catalogue does not name it. */
    public void seed(String repository) {
        byte[] key = "{\"kdf\":\"scrypt\",\"N\":2,\"r\":1,\"p\":1,\"salt\":\"%s\",\"data\":\"%s\"}"
                .formatted(SALT, MASTER_KEY)
                .getBytes(StandardCharsets.UTF_8);
        Path root = folder.resolve(repository);
        try {
            for (String type : List.of("data", "index", "keys", "locks", "snapshots")) {
                Files.createDirectories(root.resolve(type));
            }
            Files.write(
                    root.resolve("keys")
                            .resolve(HexFormat.of()
                                    .formatHex(
                                            MessageDigest.getInstance("SHA-256").digest(key))),
                    key);
            Files.write(root.resolve("config"), Base64.getDecoder().decode(CONFIG));
        } catch (IOException | GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** An rclone that ends with the JVM. */
    private record Server(Path root, String url) {

        static Server start(List<String> flags) throws IOException {
            Path root = Files.createTempDirectory("holdfast-test-target");
            // With its cache of objects, rclone would not notice what a test does to the folder.
            List<String> command = new ArrayList<>(
                    List.of("rclone", "serve", "restic", "--addr=127.0.0.1:0", "--cache-objects=false"));
            command.addAll(flags);
            command.addAll(List.of("--config=/dev/null", root.toString()));
            ProcessBuilder builder = new ProcessBuilder(ParentBound.detect().wrap(command)).redirectErrorStream(true);
            builder.environment().putAll(Map.of("RCLONE_USER", "node", "RCLONE_PASS", LOGIN_PASSWORD));
            CompletableFuture<String> url = new CompletableFuture<>();
            Thread.ofPlatform().daemon().start(() -> serve(builder, root, url));
            return new Server(root, url.orTimeout(1, TimeUnit.MINUTES).join());
        }

        private static void serve(ProcessBuilder builder, Path root, CompletableFuture<String> url) {
            try {
                Process process = builder.start();
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    process.destroyForcibly();
                    FileTree.discard(root);
                }));
                Pattern serving = Pattern.compile("https?://127\\.0\\.0\\.1:\\d+/");
                process.inputReader()
                        .lines()
                        .map(serving::matcher)
                        .filter(Matcher::find)
                        .forEach(found -> url.complete(found.group()));
                url.completeExceptionally(new IOException("rclone ended before it served"));
            } catch (IOException | UncheckedIOException failed) {
                url.completeExceptionally(failed);
            }
        }
    }
}
