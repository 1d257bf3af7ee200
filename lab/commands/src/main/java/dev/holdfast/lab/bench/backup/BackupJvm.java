package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetServer;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.ReadableSnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.FutureTask;

/**
 * A Java process that stands for a node: it has a node's flags, and makes all backups of a comparison. For each it reads a line that
 * names it, answers when it has opened the volumes, begins at the next line, and answers with the backup's id.
 */
public final class BackupJvm implements AutoCloseable {

    /** One backup. */
    record Made(String id, Cost cost) {}

    private final Process process;

    BackupJvm() throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms64m",
                        "-Xmx256m",
                        // A node has long used all of its first heap.
                        "-XX:+AlwaysPreTouch",
                        "-Xss512k",
                        "-XX:-UsePerfData",
                        "-Djdk.lang.Process.launchMechanism=FORK",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Dslf4j.internal.verbosity=WARN",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BackupJvm.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** The parent is null for the first backup. Nothing else may use the volumes meanwhile. */
    Made backUp(Path volumes, Path work, String address, String parent) throws IOException, InterruptedException {
        ask(String.join("\t", volumes.toString(), work.toString(), address, parent == null ? "" : parent));
        FutureTask<String> id = new FutureTask<>(() -> ask(""));
        Cost cost = Cost.within(process.toHandle(), id);
        return new Made(id.resultNow(), cost);
    }

    private String ask(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        String answer = process.inputReader().readLine();
        if (answer == null) {
            throw new IOException("the Java process that makes the backups has ended");
        }
        return answer;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] arguments) throws IOException, BackupException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] fields = line.split("\t", -1);
            DirectoryDriver driver = DirectoryDriver.open(Path.of(fields[0]));
            String newest = driver.newest(BenchGuest.NAME).orElseThrow().id();
            Target target = Server.target(fields[2]);
            Archive.Job job = BenchGuest.job(fields[3].isEmpty() ? null : fields[3], Instant.now());
            System.out.println("ready");
            input.readLine();
            String id;
            try (ReadableSnapshot snapshot = driver.read(BenchGuest.NAME, newest)) {
                TargetServer.facts(target);
                id = new Archive(target, BenchGuest.NAME, Path.of(fields[1]))
                        .make(snapshot, job, Progress.NONE)
                        .id();
            }
            System.out.println(id);
        }
    }
}
