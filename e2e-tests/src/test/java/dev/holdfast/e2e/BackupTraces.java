package dev.holdfast.e2e;

import dev.holdfast.backup.TestTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What backups leave on this machine, seen from outside the cluster: files, and the processes as every user can list them. */
final class BackupTraces implements AutoCloseable {

    private static final List<String> NODES = List.of("a", "b", "c");
    /** Both passwords of a {@link TestTarget} begin so, however they are escaped. */
    private static final String SECRET = "test-only";

    private final Path data;
    private final Set<String> commandLines = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();

    BackupTraces(Path data) {
        this.data = data;
        watch.scheduleWithFixedDelay(() -> commandLines.addAll(commandLines()), 0, 300, TimeUnit.MILLISECONDS);
    }

    static boolean holdsASecret(String text) {
        return text.contains(SECRET);
    }

    static boolean isEmpty(Path folder) {
        return children(folder).isEmpty();
    }

    Path volume(String node, String guest) {
        return data.resolve(node).resolve("volumes").resolve(guest);
    }

    /** Changes the target's file on every node, without the checks of {@code backup target set}. */
    void install(String text) throws IOException {
        for (String node : NODES) {
            Files.writeString(targetFile(node), text);
        }
    }

    Set<String> commandLinesSeen() {
        return commandLines;
    }

    /** Command lines of the processes that belong to a proof. */
    List<String> copies() {
        return commandLines().stream()
                .filter(line -> line.contains(data.toString()) && line.contains("/.proofs/"))
                .toList();
    }

    /** Processes, folders and mounts. An address would be gone with the processes' network. */
    List<String> leftOfProofs() {
        List<String> left = new ArrayList<>(copies());
        NODES.forEach(node -> children(volume(node, ".proofs")).forEach(folder -> left.add(folder.toString())));
        left.addAll(read(Path.of("/proc/self/mounts"))
                .lines()
                .filter(line -> line.contains(data.toString()))
                .toList());
        return left;
    }

    /** Among the logs of all processes, and the topics that Kafka keeps uncompressed. */
    List<Path> filesWithASecret() {
        return NODES.stream()
                .map(data::resolve)
                .flatMap(node ->
                        Stream.concat(Stream.of(node.resolve("logs")), children(node.resolve("kafka")).stream()))
                .flatMap(folder -> children(folder).stream())
                .filter(file -> file.toString().endsWith(".log") && holdsASecret(read(file)))
                .toList();
    }

    /** What restic itself says of a repository. It takes an exclusive lock for that. */
    String resticCheck(Path repository) throws IOException {
        ProcessBuilder check = new ProcessBuilder("restic", "check", "--no-cache", "--repo", repository.toString());
        check.environment().put("RESTIC_PASSWORD", TestTarget.PASSWORD);
        return new String(
                check.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private Path targetFile(String node) {
        return data.resolve(node).resolve("backup/targets/vault.yaml");
    }

    private static List<String> commandLines() {
        return ProcessHandle.allProcesses()
                .map(process -> read(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                        .replace('\0', ' '))
                .toList();
    }

    /** Empty if it is gone meanwhile. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    private static List<Path> children(Path folder) {
        try (Stream<Path> all = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return all.toList();
        } catch (NoSuchFileException gone) {
            return List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        watch.shutdownNow();
    }
}
