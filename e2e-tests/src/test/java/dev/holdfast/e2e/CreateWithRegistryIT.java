package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.registry.RealRegistry;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that is made as the manual says takes its schemas' ids from a real registry. */
@NullMarked
@Tag("release")
@NeedsMachines
class CreateWithRegistryIT {
    @Test
    void theNodesServeTheIdsThatTheRegistryGave() throws Exception {
        assertThat(RealRegistry.fetch()).isEmpty();
        String registry = "http://" + LabMachines.address("client") + ":8080/apis/ccompat/v7";
        String latest = "/subjects/cluster.events-value/versions/latest | grep -o '\"id\":[0-9]*'";
        try (LabMachines lab = new LabMachines("a", "b", "c", "client")) {
            lab.install(LabMachines.PACKAGE, "a", "b", "c");
            Path jar = Path.of(System.getProperty("registry.folder"), "apicurio", "quarkus-run.jar")
                    .toAbsolutePath()
                    .normalize();
            lab.run(
                    "client",
                    "systemd-run " + Path.of(System.getProperty("java.home"), "bin", "java") + " -Xmx256m -jar " + jar);
            lab.run("client", "until curl -sf " + registry + "/subjects; do sleep 1; done");

            lab.pair(
                    "a",
                    "holdfast create clinic --address " + LabMachines.address("a") + " --registry-url " + registry,
                    "",
                    "b",
                    "c");

            String given = lab.run("client", "curl -sf " + registry + latest).strip();
            assertThat(given).matches("\"id\":\\d{1,3}");
            assertThat(lab.run("client", "curl -sf http://" + LabMachines.address("b") + ":19095" + latest)
                            .strip())
                    .isEqualTo(given);
            assertThat(lab.run("c", "holdfast replay")).contains("0 mismatches");
        }
    }
}
