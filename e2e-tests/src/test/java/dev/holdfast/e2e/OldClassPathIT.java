package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an upgrade, a supervisor of the first release starts the node with the jars that it knew. */
class OldClassPathIT {

    @Test
    void theNodeFindsTheModuleThatReadsItsConfiguration(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("node.yaml"), "[");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Process node = new ProcessBuilder(java, "-cp", oldClassPath(), "dev.holdfast.node.NodeMain", config.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(node.inputReader().readAllAsString()).contains("node.yaml").doesNotContain("NoClassDefFound");
    }

    private static String oldClassPath() throws IOException {
        try (Stream<Path> jars = Files.list(Distribution.LIBRARIES)) {
            return jars.filter(jar -> !jar.getFileName().toString().matches("holdfast-(cluster|view|lab)-.*"))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
