package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dnames=1000000} tries the documented size. */
@NullMarked
@Tag("long")
class ManyNamesTest {
    private static final int NAMES = Integer.getInteger("names", 40_000);
    /** Less than a node has to spare of its 256 MiB. The list of 40,000 names alone would fill the smaller one. */
    private static final String HEAP = NAMES > 40_000 ? "-Xmx40m" : "-Xmx20m";

    @Test
    void theHeapDoesNotGrowWithTheNames(@TempDir Path folder) throws IOException {
        Command.Result run = Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ManyNames.class.getName(),
                        folder.toString(),
                        Integer.toString(NAMES))
                .withErrors()
                .unlimited()
                .run();

        System.out.print(run.output());
        assertThat(run.succeeded()).as(run.output()).isTrue();
    }
}
