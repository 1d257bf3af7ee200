package dev.holdfast.backup.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetFileTest {

    private static final String GOOD = "address: rest:https://node:LEAK-login@vault.example/\npassword: LEAK-key\n";

    @TempDir
    private Path temp;

    @Test
    void theExampleIsATarget() throws BackupException {
        assertThat(TargetFile.read(Path.of("../../infra/examples/backup/vault.yaml")))
                .isEqualTo(new Target(
                        "vault",
                        "rest:https://node:change-this-login@vault.example:8000/",
                        "change-this-password",
                        null,
                        20 << 20));
    }

    @Test
    void aFileFromAnotherSystemIsRead() throws Exception {
        String text = "\uFEFFAddress:\t/mnt/backup\t\r\nPASSWORD: 007 ä\r\n\t\r\nupload_limit: 2 mb/s\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.writeString(temp.resolve("Off Site.YML"), text, charset);

            assertThat(TargetFile.read(file)).isEqualTo(new Target("off-site", "/mnt/backup", "007 ä", null, 2 << 20));
        }
    }

    @Test
    void aMistakeIsNamedWithoutAnySecret() throws IOException {
        Map<String, String> mistakes = Map.ofEntries(
                Map.entry("", "is empty"),
                Map.entry("password: LEAK", "address is missing"),
                Map.entry("address: /mnt", "password is missing"),
                Map.entry("address: sftp://node:LEAK@host/\npassword: x", ":1: address must be rest:https"),
                Map.entry("address: rest:http://node:LEAK/\npassword: x", ":1: address must be rest:https"),
                Map.entry("address: /mnt\npassword: *LEAK", ":2: is not YAML"),
                Map.entry("address: /mnt\npassword: &LEAK more", ":2: password needs one value"),
                Map.entry("address: /mnt\npassword: !LEAK more", "single quotes"),
                Map.entry("address: /mnt\npassword: \"LEAK\\nmore\"", ":2: password must be one line"),
                Map.entry(GOOD + "password LEAK: x", ":3: this is not a known field"),
                Map.entry(GOOD + "Password: LEAK", ":3: password is given twice"),
                Map.entry(GOOD + "uploadLimit: 20", ":3: uploadLimit must be a size"),
                Map.entry(GOOD + "name: ../a", ":3: name must be"),
                Map.entry(GOOD + "certificate: LEAK.pem", ":3: certificate names no readable PEM file"),
                Map.entry(GOOD + "certificate: vault.yaml", ":3: certificate holds no certificate"));
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            Path file = Files.writeString(temp.resolve("vault.yaml"), mistake.getKey());

            assertThatThrownBy(() -> TargetFile.read(file), mistake.getKey())
                    .hasMessageContaining(mistake.getValue())
                    .hasMessageNotContaining("LEAK");
        }
    }

    @Test
    void anInstalledFileIsPrivateAndKeepsEveryCharacter() throws Exception {
        NodeFolder node = new NodeFolder(temp.resolve("a"));
        Target target = new Target("vault", "https://node:a#b@vault.example", "!it's \"#1\": \\ ü", null, 1 << 20);
        assertThatThrownBy(() -> TargetFile.ofNode(node, "vault")).hasMessageContaining("not set up on node a");

        TargetFile.install(node, target);

        assertThat(TargetFile.namesOn(node)).containsExactly("vault");
        assertThat(TargetFile.ofNode(node, "vault")).isEqualTo(target);
        assertThat(Files.getPosixFilePermissions(temp.resolve("a/backup/targets/vault.yaml")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aLoginMayHoldAnyCharacterAndIsScrubbedInEachForm() {
        Target target = new Target("vault", "HTTPS://node:p@ss/w%25rd 5%@vault.example:8000/site/", "the key", null, 0);

        assertThat(target.place()).isEqualTo("https://vault.example:8000/site");
        assertThat(TargetAddress.of(target.address()).repository("db"))
                .isEqualTo("rest:https://node:p%40ss%2Fw%25rd%205%25@vault.example:8000/site/db/");
        assertThat(target.scrubbed("p@ss/w%rd 5%, p%40ss%2Fw%25rd%205%25, the key, the%20key, http://u:other@host/"))
                .isEqualTo("***, ***, ***, ***, http://host/");
    }
}
