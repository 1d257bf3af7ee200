package dev.holdfast.lab.training;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.ClassArchive;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.JavaProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

/** Makes the {@link ClassArchive} of a build. If its list of classes is missing, a {@link TrainingCluster} finds them. */
public final class Training {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private Training() {}

    /** The one argument is the folder of the jars. A failure fails no build: all works without an archive. */
    public static void main(String[] args) {
        ClassArchive archive =
                new ClassArchive(Path.of(args[0]).toAbsolutePath().normalize());
        try {
            if (!Files.exists(archive.classList())) {
                train(archive);
            }
            archive.renew();
        } catch (IOException failed) {
            System.err.println("holdfast: no class archive was made, so commands and nodes start slowly: " + failed);
        }
    }

    private static void train(ClassArchive archive) throws IOException {
        Path data = Files.createTempDirectory("holdfast-training");
        try {
            Path loaded = data.resolve("loaded");
            Command.Result run = Command.of(
                            JavaProgram.ofThisProcess().java().toString(),
                            "-Xmx768m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "--enable-native-access=ALL-UNNAMED",
                            "-Dholdfast.logs=" + data,
                            "-XX:DumpLoadedClassList=" + loaded,
                            "-cp",
                            archive.libraries().resolve("*").toString(),
                            TrainingCluster.class.getName(),
                            data.toString())
                    .with(process -> process.redirectInput(new File("/dev/null"))
                            .environment()
                            .keySet()
                            .removeIf(name -> name.startsWith("HOLDFAST_") || name.equals("NOTIFY_SOCKET")))
                    .within(LIMIT)
                    .withErrors()
                    .run();
            if (!run.succeeded()) {
                throw new IOException("the training run failed:\n" + run.output());
            }
            AtomicFile.replace(archive.classList(), portable(Files.readString(loaded)));
        } finally {
            FileTree.discard(data);
        }
    }

    /** Without positions in constant pools, which differ in another Java, and without the signed jars that no archive holds. */
    private static String portable(String list) {
        return list.lines()
                .filter(line -> !line.startsWith("@cp") && !line.contains(" source: "))
                .filter(line -> !line.contains("org/bouncycastle/") && !line.contains("dev/holdfast/lab/"))
                .map(line -> line.replaceFirst(" id: \\d+$", "") + "\n")
                .collect(Collectors.joining());
    }
}
