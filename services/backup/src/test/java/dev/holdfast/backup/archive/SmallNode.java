package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.backup.remote.TargetServer;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Backs up in a JVM that is like a node's: it knows no host's name, and ends when its heap is full. It has 8 MB to spare. */
final class SmallNode {

    static final GuestSpec SPEC = ((GuestSpecReading.Accepted) GuestSpecFile.parse("db", """
            name: db
            command: [/bin/sleep, "600"]
            port: 9000
            probe: {kind: tcp}
            """)).spec();

    private static final long SPARE_BYTES = 8 << 20;
    private static final List<byte[]> BALLAST = new ArrayList<>();

    private SmallNode() {}

    /** One line for each target: "made", or why not. */
    static List<String> backUp(Path temp, String restic, Target... targets) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Djdk.net.hosts.file=" + Files.createFile(temp.resolve("hosts")),
                "-Dnames=" + Integer.getInteger("names", 1),
                "-cp",
                System.getProperty("java.class.path"),
                SmallNode.class.getName(),
                temp.toString(),
                restic));
        for (Target target : targets) {
            command.add(Files.writeString(Files.createTempFile(temp, "vault", ".yaml"), TargetFile.text(target))
                    .toString());
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            throw new AssertionError(String.join("\n", lines));
        }
        lines.stream().filter(line -> line.startsWith("measured")).forEach(System.out::println);
        return lines.stream()
                .filter(line -> line.startsWith("="))
                .map(line -> line.substring(1))
                .toList();
    }

    public static void main(String[] arguments) throws Exception {
        Path temp = Path.of(arguments[0]);
        VolumeDriver volumes = DirectoryDriver.open(temp.resolve("volumes"));
        volumes.create("db");
        Files.writeString(volumes.livePath("db").resolve("note"), "text");
        for (int name = 1; name < Integer.getInteger("names"); name++) {
            Files.writeString(volumes.livePath("db").resolve("mail-" + name), name % 10 == 0 ? "mail " + name : "");
        }
        ReadableSnapshot replica = volumes.read("db", TestBackups.snapshot(volumes, "db", 1));
        fillHeap();
        RunOptions node = RunOptions.NODE;
        for (String file : List.of(arguments).subList(2, arguments.length)) {
            Target target = TargetFile.read(Path.of(file))
                    .with(new RunOptions(arguments[1], node.silence(), node.retries(), node.grace(), true));
            try {
                TargetServer.facts(target);
                long begunNanos = System.nanoTime();
                new Archive(target, "db", temp.resolve("work"))
                        .make(replica, TestBackups.job(SPEC, null), Progress.NONE);
                System.out.printf(
                        "measured: a backup of %s names took %.1f s%n",
                        System.getProperty("names"), (System.nanoTime() - begunNanos) / 1e9);
                System.out.println("=made");
            } catch (BackupException failed) {
                System.out.println("=" + failed.getMessage());
            }
        }
    }

    private static void fillHeap() {
        // This opens each jar of the class path, which takes heap.
        ClassLoader.getSystemResource("no-such-resource");
        System.gc();
        Runtime java = Runtime.getRuntime();
        for (long free = java.maxMemory() - java.totalMemory() + java.freeMemory();
                free > SPARE_BYTES;
                free -= 1 << 16) {
            BALLAST.add(new byte[1 << 16]);
        }
    }
}
