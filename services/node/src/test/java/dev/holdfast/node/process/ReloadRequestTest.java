package dev.holdfast.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.ProcessIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadRequestTest {
    @TempDir
    private Path run;

    @Test
    void itCountsForOneProcessAndNotWhileTheWholeNodeStops() throws Exception {
        Process node = new ProcessBuilder("sleep", "60").start();
        ProcessIdentity identity = ProcessIdentity.of((int) node.pid()).orElseThrow();
        assertThat(ReloadRequest.isFor(run, identity)).isFalse();

        ReloadRequest.send(run, identity);

        assertThat(node.waitFor()).isEqualTo(143);
        assertThat(ReloadRequest.isFor(run, identity)).isTrue();
        assertThat(ReloadRequest.isFor(run, ProcessIdentity.self())).isFalse();
        Files.createFile(run.resolve("stopping"));
        assertThat(ReloadRequest.isFor(run, identity)).isFalse();
    }
}
