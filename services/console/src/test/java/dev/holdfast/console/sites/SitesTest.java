package dev.holdfast.console.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD)
class SitesTest {

    @TempDir
    Path folder;

    @Test
    void theProcessOfASiteReportsItsProblemAndEndsWhenTheSitesAreClosed() throws Exception {
        Path file = Files.writeString(folder.resolve("sites.yaml"), "sites:\n- {label: West, cluster: west}\n");
        List<ProcessHandle> children;
        try (Sites sites = Sites.open(file)) {
            while (!sites.now().rows().getFirst().reason().startsWith("Cannot read " + folder.resolve("west"))) {
                Thread.sleep(50);
            }
            assertThat(sites.now().sentence()).isEqualTo("West is not reached.");
            children = ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().commandLine().orElse("").contains("-XX:+ExitOnOutOfMemoryError"))
                    .toList();
        }
        assertThat(children).hasSize(1);
        children.getFirst().onExit().get();
    }

    @Test
    void theProcessOfASiteEndsWhenItsInputDoes() throws Exception {
        Site site = new Site("West", folder.resolve("cluster.yaml"), null, null, null, null, "");
        Process process = SiteProcess.command(site).start();

        process.getOutputStream().close();

        assertThat(process.waitFor()).isZero();
    }
}
