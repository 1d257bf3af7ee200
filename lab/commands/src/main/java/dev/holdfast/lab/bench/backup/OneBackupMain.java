package dev.holdfast.lab.bench.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.replication.volume.DirectoryDriver;
import dev.holdfast.replication.volume.ReadableSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Makes one backup in a Java process of its own, as a node does. Its last line is the backup's id and the seconds that it took. */
public final class OneBackupMain {

    private OneBackupMain() {}

    /** The parent is null for the first backup. Nothing else may use the volumes meanwhile. */
    static ProcessBuilder command(Path volumes, Path work, String address, String parent) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms16m",
                "-Xmx512m",
                "-XX:-UsePerfData",
                "-Djdk.lang.Process.launchMechanism=FORK",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                OneBackupMain.class.getName(),
                volumes.toString(),
                work.toString(),
                address));
        if (parent != null) {
            command.add(parent);
        }
        return new ProcessBuilder(command);
    }

    public static void main(String[] arguments) throws IOException, BackupException, InterruptedException {
        DirectoryDriver driver = DirectoryDriver.open(Path.of(arguments[0]));
        Archive archive = new Archive(Server.target(arguments[2]), BenchGuest.NAME, Path.of(arguments[1]));
        Archive.Job job = BenchGuest.job(arguments.length > 3 ? arguments[3] : null, Instant.now());
        try (ReadableSnapshot snapshot = driver.read(BenchGuest.NAME, driver.newest(BenchGuest.NAME).orElseThrow().id())) {
            long begun = System.nanoTime();
            Backup backup = archive.make(snapshot, job, Progress.NONE);
            System.out.println(backup.id() + " " + (System.nanoTime() - begun) / 1e9);
        }
    }
}
