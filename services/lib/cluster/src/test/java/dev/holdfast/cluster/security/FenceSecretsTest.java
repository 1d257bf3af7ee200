package dev.holdfast.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceSecretsTest {

    @TempDir
    Path node;

    @Test
    void aSecretIsAFileThatOnlyItsOwnerReads() throws IOException {
        FenceSecrets secrets = FenceSecrets.of(new NodeFolder(node));
        assertThat(secrets.names()).isEmpty();
        secrets.write("bmc", "p'a\"ß $x");

        assertThat(secrets.read("bmc")).isEqualTo("p'a\"ß $x");
        assertThat(secrets.names()).containsExactly("bmc");
        assertThat(Files.getPosixFilePermissions(node.resolve("security/fencing/bmc")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> secrets.read("pdu"))
                .hasMessage("secret pdu is missing: run 'holdfast fence secret pdu'");
        assertThatThrownBy(() -> secrets.read("../node.key")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void whatAnAgentWouldChangeIsRefusedAlsoInAFileWrittenByHand() throws IOException {
        FenceSecrets secrets = new FenceSecrets(node);
        for (String value :
                List.of("", " geheim", "geheim ", "\"geheim\"", "geheim\naction=reboot", "geheim".repeat(700))) {
            assertThatThrownBy(() -> secrets.write("bmc", value)).isInstanceOf(IllegalArgumentException.class);
            Files.writeString(secrets.file("bmc"), value + "\n");
            assertThatThrownBy(() -> secrets.read("bmc"))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("geheim");
        }
    }
}
