package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.guard.SupervisorMain;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster runs, and its folder is copied with all that says which processes are its own. */
class CopiedFolderTest {

    @TempDir
    private Path root;

    private Path original;
    private Process supervisor;

    @BeforeEach
    void aNodeRuns() throws IOException {
        original = root.resolve("hf");
        LocalCluster.create(original, Blueprint.of(3, "default"));
        Path node = original.resolve("a");
        supervisor = new ProcessBuilder("sh", "-c", "while :; do sleep 1; done", SupervisorMain.class.getName())
                .directory(node.toFile())
                .start();
        ProcessFiles.write(node.resolve("run/supervisor.pid"), ProcessIdentity.of((int) supervisor.pid()).orElseThrow());
    }

    @AfterEach
    void itEnds() {
        supervisor.destroyForcibly();
    }

    @Test
    void theCopyDoesNotStopTheOriginalAndNamesIt() throws IOException {
        Path copy = copied();

        assertThatThrownBy(() -> LocalCluster.open(copy).stop(Duration.ofSeconds(5)))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("--data " + original);

        assertThat(supervisor.isAlive()).isTrue();
        assertThat(LocalCluster.open(original).node("a").isOn()).isTrue();
    }

    @Test
    void aFolderThatWasMovedKeepsItsProcesses() throws IOException {
        Path moved = Files.move(original, root.resolve("moved"));

        assertThat(LocalCluster.open(moved).node("a").isOn()).isTrue();
    }

    @Test
    void theCopyOfAClusterThatIsDownIsAsGoodAsTheOriginal() throws Exception {
        Path copy = copied();
        supervisor.destroyForcibly().waitFor();

        assertThat(LocalCluster.open(copy).isRunning()).isFalse();
    }

    private Path copied() throws IOException {
        Path copy = root.resolve("copy");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)));
            }
        }
        return copy;
    }
}
