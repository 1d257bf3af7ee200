package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.SupervisorMain;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of one node answers with errors: a folder stands where a file should be, which reads no better. */
class UnreadableNodeTest {

    @TempDir
    private Path data;

    private LocalNode brokenNode() throws IOException {
        LocalCluster cluster = LocalCluster.create(data, Blueprint.of(3, "default"));
        LocalNode node = cluster.node("b");
        Files.delete(node.folder().identity());
        Files.createDirectories(node.folder().identity());
        Files.createDirectories(node.folder().run().resolve("supervisor.pid"));
        return node;
    }

    @Test
    void itIsNamedAndTheOthersAreNotInTheWay() throws IOException {
        LocalNode node = brokenNode();
        LocalCluster cluster = LocalCluster.open(data);

        assertThat(node.trouble()).hasValueSatisfying(why -> assertThat(why).startsWith("its folder cannot be read: "));
        assertThat(cluster.node("a").trouble()).isEmpty();
        assertThat(cluster.isRunning()).isFalse();
        assertThat(cluster.processes()).isEmpty();
    }

    @Test
    void itsProcessesAreFoundByTheFolderTheyWorkIn() throws IOException {
        LocalNode node = brokenNode();
        // Any program whose command line names the supervisor's class.
        Process supervisor = new ProcessBuilder("sh", "-c", "sleep 1000; : " + SupervisorMain.class.getName())
                .directory(node.folder().root().toFile())
                .start();
        try {
            assertThat(Waiting.until(node::isOn, Duration.ofSeconds(20))).isTrue();
            assertThat(node.processes().getFirst().role()).isEqualTo(Role.SUPERVISOR);
            assertThat(node.processes()).anyMatch(process -> process.pid() == supervisor.pid());
        } finally {
            supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
            supervisor.destroyForcibly();
        }
    }
}
