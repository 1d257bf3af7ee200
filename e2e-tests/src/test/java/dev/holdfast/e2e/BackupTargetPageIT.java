package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/backup-target.md on a fourth machine, beside three that run the package under systemd and have no other Java. */
@Tag("release")
@NeedsMachines
class BackupTargetPageIT {

    /** It has the address that the page names. */
    private static final String VAULT = "d";

    @Test
    void thePageLeadsToAProvenBackupAndToThinningWithALoginThatOnlyLooks() throws IOException {
        TestTarget.needTools();
        List<List<Entry>> steps = Transcript.of(Files.readString(Path.of("..", "docs", "backup-target.md")));
        assertThat(steps).hasSize(4);
        try (LabMachines lab = new LabMachines("a", "b", "c", VAULT)) {
            createCluster(lab);

            lab.run(VAULT, script(steps.get(0), "vault"));
            lab.run(VAULT, script(steps.get(1), "vault"));
            for (String node : LabMachines.VOTERS) {
                lab.write(node, "vault.yaml", lab.run(VAULT, "cat /etc/holdfast-backup/vault.yaml"));
                assertThat(lab.run(node, script(steps.get(2), "a"))).contains("It refuses to delete.");
            }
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

            lab.run("a", script(steps.get(3), "a"));
            for (String file : List.of("cluster.yaml", "security/authority.pem", "security/vault.password")) {
                lab.write(VAULT, Path.of(file).getFileName().toString(), lab.run("a", "cat /var/lib/holdfast/" + file));
            }
            assertThat(lab.run(VAULT, script(steps.get(3), "vault"))).contains("keep: newest proven");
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
            lab.run(machine, "rm -rf /usr/lib/jvm /opt/java /opt/jdk* /var/lib/apt/lists/*");
            lab.copy(LabMachines.PACKAGE.resolveSibling("holdfast_amd64.deb"), machine, "holdfast_amd64.deb");
        }
        LabMachines.VOTERS.stream()
                .map(node -> lab.start(node, "dpkg --force-unsafe-io -i holdfast_amd64.deb"))
                .toList()
                .forEach(each -> each.await(0));
        lab.pair("a", "holdfast create clinic", "", "b", "c");
    }

    /** What a step has for that machine, in one shell. */
    private static String script(List<Entry> step, String machine) {
        return step.stream()
                .filter(entry -> entry.machine().equals(machine))
                .map(Entry::command)
                .collect(Collectors.joining("\n", "set -e\n", "\n"));
    }
}
