package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/backup-target.md on a fourth machine, beside three that run the package under systemd and have no other Java. */
@Tag("release")
@NeedsMachines
class BackupTargetPageIT {

    private static final String VAULT = LabVault.MACHINE;

    @Test
    void thePageLeadsToAProvenBackupAndToThinningWithALoginThatOnlyLooks() throws IOException {
        TestTarget.needTools();
        try (LabMachines lab = new LabMachines("a", "b", "c", VAULT)) {
            createCluster(lab);

            LabVault vault = new LabVault(lab);
            vault.install();
            vault.tellNodes();
            lab.run("a", "holdfast guest add /usr/share/doc/holdfast/examples/web-server.yaml");
            String guest = lab.run("a", "sed -n 's/^name: *//p' /usr/share/doc/holdfast/examples/web-server.yaml")
                    .strip();
            Waiting.until(
                    () -> lab.succeeds("a", "holdfast replicate now " + guest),
                    Duration.ofMinutes(2),
                    Duration.ofSeconds(2));
            lab.run("a", "holdfast guest set " + guest + " backup.to=vault backup.prove=none");
            Waiting.until(
                    () -> lab.run("a", "holdfast backup list").contains("UTC"),
                    Duration.ofMinutes(2),
                    Duration.ofSeconds(2));
            assertThat(lab.run("a", "holdfast backup prove " + guest)).contains("is proven");

            lab.run("a", vault.step(4, "a"));
            for (String file : List.of("cluster.yaml", "security/authority.pem", "security/vault.password")) {
                lab.write(VAULT, Path.of(file).getFileName().toString(), lab.run("a", "cat /var/lib/holdfast/" + file));
            }
            assertThat(lab.run(VAULT, vault.step(4, "vault"))).contains("keep: newest proven");
            assertThat(
                            lab.run(
                                    VAULT,
                                    "systemctl start holdfast-backup-thin && journalctl --sync && journalctl -u holdfast-backup-thin"))
                    .containsPattern(guest + " +thinned");
            assertThat(lab.run("a", "holdfast backup now " + guest + " && holdfast status"))
                    .contains("free, noted");
        }
    }

    private static void createCluster(LabMachines lab) {
        for (String machine : List.of("a", "b", "c", VAULT)) {
            lab.run(machine, "rm -rf /usr/lib/jvm /opt/java /opt/jdk*");
        }
        lab.install(LabMachines.PACKAGE_WITH_JAVA, "a", "b", "c");
        lab.pair("a", "holdfast create clinic", "", "b", "c");
    }
}
