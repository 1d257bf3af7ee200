package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestSecretsTest {

    @TempDir
    private Path folder;

    @Test
    void aCommandGetsItsSecretsAndItsFailureDoesNotRepeatThem() throws IOException {
        Map<String, String> environment = Map.of("A", named("from-a-file\n", "rw-------"), "DB_PASSWORD", "written-openly");
        List<String> command = List.of("sh", "-c", "[ \"$A\" = from-a-file ] && echo \"wrong: $A $DB_PASSWORD\"; exit 1");

        assertThat(ShortCommand.run("probe", null, command, environment, Duration.ofMinutes(1)))
                .contains("probe ended with status 1: wrong: (masked) (masked)");
    }

    @Test
    void aFileThatCannotBeUsedIsRefusedWithItsRemedy() {
        GuestSecrets secrets = new GuestSecrets();

        assertThatThrownBy(() -> secrets.value("probe.password", "secret-file:" + folder.resolve("none")))
                .hasMessageContainingAll("probe.password", "/none", "create it on every node");
        assertThatThrownBy(() -> secrets.value("x", named("open", "rw-r--r--"))).hasMessageContaining("chmod 600");
        for (String content : List.of("\n", "x".repeat(4097), "a\0b")) {
            assertThatThrownBy(() -> secrets.value("x", named(content, "rw-------"))).hasMessageContaining("1 to 4096 bytes");
        }
    }

    private String named(String content, String mode) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), content);
        return "secret-file:" + Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
