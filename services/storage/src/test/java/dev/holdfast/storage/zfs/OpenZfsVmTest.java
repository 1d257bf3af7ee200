package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The tests of the driver on real OpenZFS, in a virtual machine: see docs/testing.md#test-on-real-openzfs. */
class OpenZfsVmTest {

    @Test
    @EnabledIfSystemProperty(
            named = "holdfast.long",
            matches = "true",
            disabledReason = "takes long; -Dholdfast.long=true runs it, as does infra/ci/openzfs-vm suite;"
                    + " infra/ci/prepare openzfs-vm installs what it needs")
    @Tag("long")
    void theDriverDoesOnOpenZfsWhatItDoesHere() throws IOException, InterruptedException {
        runSuite("");
    }

    @Test
    @Tag("release")
    void alsoOnThatOfDebian13() throws IOException, InterruptedException {
        runSuite("trixie");
    }

    private static void runSuite(String debian) throws IOException, InterruptedException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("infra/ci/openzfs-vm"))) {
            root = root.getParent();
        }
        ProcessBuilder suite = new ProcessBuilder(root.resolve("infra/ci/openzfs-vm").toString(), "suite")
                .directory(root.toFile())
                .redirectErrorStream(true);
        suite.environment().put("HOLDFAST_DEBIAN", debian);
        String repository = System.getProperty("maven.repo.local");
        if (repository != null) {
            suite.environment().put("MAVEN_ARGS", "-Dmaven.repo.local=" + repository);
        }
        Process running = suite.start();
        // Maven talks to this process over its standard streams, so a child must not inherit them.
        running.getInputStream().transferTo(System.out);
        assertThat(running.waitFor()).as("exit code of infra/ci/openzfs-vm suite; 77 for the tests that only zfs-fuse needs").isIn(0, 77);
    }
}
