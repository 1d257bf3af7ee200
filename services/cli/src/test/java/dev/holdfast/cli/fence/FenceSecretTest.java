package dev.holdfast.cli.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code fence secret} on the folder of a cluster with three nodes on one host. */
class FenceSecretTest {

    private static final String CLUSTER =
            "name: clinic\nclusterId: AAAAAAAAAAAAAAAAAAAAAA\nnet: '127.98'\nnodes: [a, b, c]\nprofile: default\n";

    @TempDir
    private Path data;

    private final StringWriter said = new StringWriter();

    @BeforeEach
    void threeFolders() throws IOException {
        Files.writeString(data.resolve("cluster.yaml"), CLUSTER);
        for (String node : List.of("a", "b", "c")) {
            Files.writeString(
                    Files.createDirectory(data.resolve(node)).resolve("node.yaml"), "node: " + node + "\n" + CLUSTER);
        }
    }

    @Test
    void eachNodeGetsItInAFileThatOnlyItsOwnerReads() throws IOException {
        assertThat(secret("bmc", "\uFEFFpäss #1\r\n")).isEqualTo(ExitCode.OK);

        assertThat(said.toString()).isEqualTo("Stored secret bmc on a, b, c.\n");
        for (String node : List.of("a", "b", "c")) {
            Path file = data.resolve(node + "/security/fencing/bmc");
            assertThat(Files.readString(file)).isEqualTo("päss #1\n");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {" hunter2", "hunter2 \n", "\"hunter2\""})
    void whatAgentsWouldStripIsRefused(String value) {
        assertThat(secret("bmc", value)).isEqualTo(ExitCode.USAGE);

        assertThat(said.toString())
                .contains("fence agents strip this: choose another password")
                .doesNotContain("hunter2");
        assertThat(data.resolve("a/security")).doesNotExist();
    }

    @Test
    void aNameIsNoPath() {
        assertThat(secret("../bmc", "hunter2")).isEqualTo(ExitCode.USAGE);

        assertThat(data.resolve("a/security")).doesNotExist();
    }

    private int secret(String name, String input) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            return Holdfast.commandLine()
                    .setOut(new PrintWriter(said, true))
                    .setErr(new PrintWriter(said, true))
                    .execute("fence", "secret", name, "--data", data.toString());
        } finally {
            System.setIn(before);
        }
    }
}
