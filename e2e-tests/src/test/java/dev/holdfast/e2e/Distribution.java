package dev.holdfast.e2e;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The libraries that the launcher runs, and an archive of the classes that a node loads from them. With the archive a
 * node starts in half the processor time. Java writes it when a node ends by itself, and uses it only with the very
 * same class path, so all nodes of the tests have this one.
 */
final class Distribution {

    static final Path LIBRARIES =
            Path.of("..", "services", "cli", "target", "lib").toAbsolutePath().normalize();

    private static final File ARCHIVE = new File("target", "nodes.jsa").getAbsoluteFile();

    /** For nodes that use the archive, or write it if there is none. */
    static final List<String> NODE_OPTIONS =
            List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + ARCHIVE);

    private Distribution() {}

    /** Nodes that this process starts get its class path: from now on that is the distribution. */
    static void use() {
        System.setProperty(
                "java.class.path", libraries().map(File::getPath).collect(Collectors.joining(File.pathSeparator)));
        // Java neither uses nor replaces an archive of other libraries.
        if (lacksArchive() && ARCHIVE.exists() && !ARCHIVE.delete()) {
            throw new IllegalStateException(ARCHIVE + " cannot be deleted");
        }
    }

    /** Whether there is none, or something was built since it was written. */
    static boolean lacksArchive() {
        return libraries().anyMatch(library -> library.lastModified() > ARCHIVE.lastModified());
    }

    /** Has the nodes that this command starts use the archive, if there is one. */
    static ProcessBuilder withArchive(ProcessBuilder command) {
        if (!lacksArchive()) {
            command.environment().put("HOLDFAST_NODE_JAVA_OPTS", "-XX:SharedArchiveFile=" + ARCHIVE);
        }
        return command;
    }

    private static Stream<File> libraries() {
        return Stream.of(LIBRARIES.toFile().listFiles((_, name) -> name.endsWith(".jar")));
    }
}
