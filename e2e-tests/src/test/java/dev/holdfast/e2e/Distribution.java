package dev.holdfast.e2e;

import dev.holdfast.host.process.ClassArchive;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The libraries that the launcher runs. The build leaves their {@link ClassArchive} beside them. */
final class Distribution {

    static final Path LIBRARIES =
            Path.of("..", "services", "cli", "target", "lib").toAbsolutePath().normalize();

    /** What this process was started with, for a program among the tests. {@link #use} replaces the property. */
    static final String TEST_CLASS_PATH = System.getProperty("java.class.path");

    private Distribution() {}

    /** Nodes that this process starts get its class path: from now on that is the distribution. */
    static void use() {
        File[] jars = LIBRARIES.toFile().listFiles((_, name) -> name.endsWith(".jar"));
        System.setProperty(
                "java.class.path", Stream.of(jars).map(File::getPath).collect(Collectors.joining(File.pathSeparator)));
    }
}
