package dev.holdfast.host.process;

import dev.holdfast.host.file.Durable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class data sharing archive of commands and nodes. The build leaves a list of classes beside the jars, and each
 * installation makes the archive from it with its own Java. Java ignores an archive of another Java or of other jars.
 *
 * <p>It is no ahead-of-time cache, because Java before 25.0.4 runs the classes of such a cache even after their jar
 * was replaced (JDK-8377932).
 *
 * @param libraries the folder of the jars
 */
public record ClassArchive(Path libraries) {

    /** The laboratory's package may be removed at any time, so its jars are left out. */
    private static final Pattern ARCHIVED_JAR = Pattern.compile("(?!holdfast-(lab|simulator)-).*\\.jar");

    private static final Duration DUMP_LIMIT = Duration.ofMinutes(10);

    /** Renews the archive in the folder that is the one argument. */
    public static void main(String[] args) {
        try {
            new ClassArchive(Path.of(args[0]).toAbsolutePath()).renew();
        } catch (IOException failed) {
            System.err.println("holdfast: no class archive was made, so commands and nodes start slowly: " + failed);
            System.exit(1);
        }
    }

    /** Java's options up to the main class: the class path, and the archive beside its first entry if there is one. */
    public static List<String> optionsFor(String classPath) {
        ClassArchive archive =
                new ClassArchive(Path.of(classPath.split(File.pathSeparator)[0]).resolveSibling(""));
        return Files.exists(archive.file()) ? archive.options(classPath) : List.of("-cp", classPath);
    }

    /** The names of the classes, as {@code -XX:DumpLoadedClassList} writes them. */
    public Path classList() {
        return libraries.resolve("classes.list");
    }

    /** Makes the archive, unless this Java can use the one that is there. Whoever runs with the old one keeps it. */
    public void renew() throws IOException {
        try (FileChannel list = FileChannel.open(classList(), StandardOpenOption.WRITE);
                FileLock _ = list.lock()) {
            if (!isUsable()) {
                writeJarOrder();
                dump();
            }
        }
    }

    private Path file() {
        return libraries.resolve("classes.jsa");
    }

    /** An archive needs its jars in one order, and a wildcard has none. This is an empty jar whose manifest names them. */
    private Path jarOrder() {
        return libraries.resolve("classes.path");
    }

    private void writeJarOrder() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        String jars = Stream.of(libraries.toFile().list())
                .filter(ARCHIVED_JAR.asMatchPredicate())
                .sorted()
                .collect(Collectors.joining(" "));
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, jars);
        Path draft = libraries.resolve("classes.path.next");
        new JarOutputStream(Files.newOutputStream(draft), manifest).close();
        publish(draft, jarOrder());
    }

    private static void publish(Path draft, Path file) throws IOException {
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
        Durable.sync(draft);
        Durable.rename(draft, file);
    }

    /** The launchers have the same. */
    private List<String> options(String classPath) {
        return List.of(
                "-XX:SharedArchiveFile=" + file(),
                // Without the checksums a damaged archive crashes Java.
                "-XX:+VerifySharedSpaces",
                // At its own address it need not be rewritten, and all processes share its pages.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "-Xlog:cds*=off,aot*=off",
                "-cp",
                jarOrder() + File.pathSeparator + classPath);
    }

    private boolean isUsable() throws IOException {
        List<String> check = new ArrayList<>(options(libraries.resolve("*").toString()));
        check.addAll(List.of("-Xshare:on", "-version"));
        return java(check).succeeded();
    }

    private void dump() throws IOException {
        Path draft = libraries.resolve("classes.jsa.next");
        try {
            Command.Result dumped = java(List.of(
                    "-Xshare:dump",
                    // By default a dump is interpreted, and takes twice as long.
                    "-Xmixed",
                    "-Xlog:disable",
                    "-Xlog:all=error",
                    "-XX:SharedClassListFile=" + classList(),
                    "-XX:SharedArchiveFile=" + draft,
                    "-cp",
                    jarOrder().toString()));
            if (!dumped.succeeded()) {
                throw new IOException("java -Xshare:dump ended with " + dumped.status() + ": " + dumped.output());
            }
            publish(draft, file());
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static Command.Result java(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                JavaProgram.ofThisProcess().java().toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(arguments);
        return Command.of(command).within(DUMP_LIMIT).withErrors().run();
    }
}
