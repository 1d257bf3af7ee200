package dev.holdfast.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.node.Processes;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the links' process when it ends; a script stands for Java. */
class LinksCommandLineTest {

    @TempDir
    Path folder;

    @Test
    void whenItDiesItIsStartedAgainAndItEndsWithItsKeeper() throws Exception {
        // Given one that dies of its heap, and one after it that lives
        Path runs = folder.resolve("runs");
        Files.createFile(new ClusterFolder(folder).clusterYaml());
        Process keeper = keep("""
                echo $$ >>%1$s
                [ $(wc -l <%1$s) = 1 ] && exit 3
                exec sleep 600
                """.formatted(runs));

        Processes.await("a second one runs", () -> pids(runs).size() == 2);
        ProcessHandle second = ProcessHandle.of(pids(runs).getLast()).orElseThrow();
        keeper.destroy();

        assertThat(keeper.waitFor()).isEqualTo(143);
        assertThat(second.isAlive()).isFalse();
    }

    @Test
    void whatCannotStartIsNotTriedAgain() throws Exception {
        Path runs = folder.resolve("runs");

        assertThat(keep("echo $$ >>" + runs + "; exit 1").waitFor()).isEqualTo(1);
        assertThat(pids(runs)).hasSize(1);
    }

    @Test
    void thoseOfAClusterThatWasDeletedAreNotStartedAgain() throws Exception {
        Path runs = folder.resolve("runs");

        assertThat(keep("echo $$ >>" + runs + "; exit 3").waitFor()).isEqualTo(3);
        assertThat(pids(runs)).hasSize(1);
    }

    private Process keep(String script) throws IOException {
        Path java = Files.writeString(folder.resolve("java"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        List<String> command = new LinksCommandLine(new JavaProgram(java, "none"), new ClusterFolder(folder)).kept();
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
    }

    private static List<Long> pids(Path runs) {
        try {
            return Files.exists(runs) ? Files.readAllLines(runs).stream().map(Long::valueOf).toList() : List.of();
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
