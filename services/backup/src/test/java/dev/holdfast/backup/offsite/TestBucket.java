package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A bucket on a real MinIO on loopback. One server serves all tests of a JVM. Its key has every right, as the worst stolen key would. */
public final class TestBucket {

    public static final String SECRET = "test-only/secret+key";
    private static final String ACCESS = "test-only-access";
    private static final AtomicInteger BUCKETS = new AtomicInteger();

    private static String shared;

    private final String address;
    private final String certificate;

    private TestBucket(String server, String certificate, boolean hasLock) throws IOException {
        String name = "/bucket-" + BUCKETS.incrementAndGet();
        this.address = server + name;
        this.certificate = certificate;
        try (S3Connection connection = new S3Connection(place("", Duration.ZERO), _ -> {})) {
            connection.call(
                    "be made",
                    s3 -> s3.createBucket(
                            request -> request.bucket(name.substring(1)).objectLockEnabledForBucket(hasLock)));
        }
    }

    /** Skips the test if MinIO is missing. */
    public static TestBucket withLock() throws IOException {
        return new TestBucket(shared(), null, true);
    }

    static TestBucket withoutLock() throws IOException {
        return new TestBucket(shared(), null, false);
    }

    /** On a server of its own, with the files public.crt and private.key of that folder. */
    static TestBucket withTls(Path certificates) throws IOException {
        return new TestBucket(start(certificates), Files.readString(certificates.resolve("public.crt")), true);
    }

    /** @param path empty, or as {@code /site} */
    public CopyPlace place(String path, Duration keep) {
        return new CopyPlace(address + path, "us-east-1", ACCESS, SECRET, certificate, keep);
    }

    /** Writes the file that a person would have. */
    public Path writeFile(Path file, String path, String keep) throws IOException {
        return Files.writeString(
                file,
                "address: %s%s\naccessKey: %s\nsecretKey: '%s'\nkeep: %s\n"
                        .formatted(address, path, ACCESS, SECRET, keep));
    }

    /**
     * Does what the key allows below that path: ends each lock and deletes each version, writes locked garbage of the same size over
     * each file, and hides them all.
     *
     * @return how many versions it could delete
     */
    public int destroy(String path) throws IOException, InterruptedException {
        int deleted = 0;
        try (Bucket bucket = new Bucket(place(path, Duration.ZERO))) {
            for (List<Stored> versions : versions(bucket).values()) {
                for (Stored each : versions) {
                    if (!bucket.delete(each.path(), each.version())) {
                        bucket.setLock(
                                each.path(),
                                each.version(),
                                Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS));
                    } else {
                        deleted++;
                    }
                }
                Stored first = versions.getFirst();
                bucket.put(
                        first.path(),
                        Content.of("x".repeat((int) first.size())),
                        Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.SECONDS));
            }
            rclone("delete", remote(path));
            // Until the shorter locks would have ended.
            Thread.sleep(Duration.ofSeconds(2));
            for (List<Stored> versions : versions(bucket).values()) {
                for (Stored each : versions) {
                    deleted += !each.isMarker() && bucket.delete(each.path(), each.version()) ? 1 : 0;
                }
            }
        }
        assertThat(rclone("lsf", "-R", "--files-only", remote(path))).isEmpty();
        return deleted;
    }

    /** By path, oldest first. */
    static Map<String, List<Stored>> versions(CopyStore store) throws IOException {
        List<Stored> all = new ArrayList<>();
        store.scan("", all::add);
        return all.stream().sorted(Comparator.comparing(Stored::at)).collect(Collectors.groupingBy(Stored::path));
    }

    /** Returns when a lock until then has ended. */
    public static void awaitEnd(Instant lock) throws InterruptedException {
        Thread.sleep(Math.max(0, Duration.between(Instant.now(), lock).toMillis() + 1_100));
    }

    String remote(String path) {
        return ":s3:" + URI.create(address).getPath().substring(1) + path;
    }

    /** A client that is not ours. It has this server and this key, and looks for no other. */
    String rclone(String... arguments) throws IOException {
        Command.Result result = Command.of(
                        Stream.concat(Stream.of("rclone", "-q", "--config=/dev/null"), Stream.of(arguments))
                                .toList())
                .withErrors()
                .with(process -> {
                    process.environment().keySet().retainAll(Set.of("PATH", "HOME"));
                    process.environment()
                            .putAll(Map.of(
                                    "RCLONE_S3_PROVIDER",
                                    "Minio",
                                    "RCLONE_S3_ENV_AUTH",
                                    "false",
                                    "RCLONE_S3_ENDPOINT",
                                    address.substring(0, address.lastIndexOf('/')),
                                    "RCLONE_S3_ACCESS_KEY_ID",
                                    ACCESS,
                                    "RCLONE_S3_SECRET_ACCESS_KEY",
                                    SECRET));
                })
                .run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
        return result.output();
    }

    private static synchronized String shared() throws IOException {
        if (shared == null) {
            shared = start(null);
        }
        return shared;
    }

    private static String start(Path certificates) throws IOException {
        TestTarget.needTools();
        Assumptions.assumeTrue(SearchPath.here().has("minio"), "no minio here: infra/ci/prepare installs it");
        Path root = Files.createTempDirectory("holdfast-test-bucket");
        String listen;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listen = "127.0.0.1:" + free.getLocalPort();
        }
        ProcessBuilder builder = new ProcessBuilder(ParentBound.detect()
                        .wrap(List.of(
                                "minio",
                                "server",
                                "--address=" + listen,
                                "--certs-dir=" + Objects.requireNonNullElse(certificates, root.resolve("certs")),
                                root.resolve("data").toString())))
                .redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        root.toString(),
                        "MINIO_ROOT_USER",
                        ACCESS,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        CompletableFuture<String> url = new CompletableFuture<>();
        Thread.ofPlatform()
                .daemon()
                .start(() -> serve(builder, root, (certificates == null ? "http://" : "https://") + listen, url));
        return url.orTimeout(2, TimeUnit.MINUTES).join();
    }

    private static void serve(ProcessBuilder builder, Path root, String server, CompletableFuture<String> url) {
        try {
            Process process = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                process.destroyForcibly().onExit().join();
                FileTree.discard(root);
            }));
            StringBuilder said = new StringBuilder();
            process.inputReader().lines().forEach(line -> {
                said.append(url.isDone() ? "" : line + "\n");
                if (line.contains("API: " + server)) {
                    url.complete(server);
                }
            });
            url.completeExceptionally(new IOException("minio ended before it served: " + said));
        } catch (IOException | UncheckedIOException failed) {
            url.completeExceptionally(failed);
        }
    }
}
