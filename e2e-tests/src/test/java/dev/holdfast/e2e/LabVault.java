package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.Transcript.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The backup target "vault" on one of the {@link LabMachines}, set up by the commands of docs/backup-target.md. */
final class LabVault {

    /** It has the address that the page names. */
    static final String MACHINE = "d";

    private final LabMachines lab;
    private final List<List<Entry>> steps;

    LabVault(LabMachines lab) throws IOException {
        this.lab = lab;
        this.steps = Transcript.of(Files.readString(Path.of("..", "docs", "backup-target.md")));
        assertThat(steps).hasSize(4);
    }

    /** Installs the package, and starts the server. */
    void install() {
        // The machines have no way out, so apt must know of nothing to download.
        lab.run(MACHINE, "rm -rf /var/lib/apt/lists/*");
        lab.copy(LabMachines.PACKAGE_WITH_JAVA, MACHINE, "holdfast_amd64.deb");
        lab.run(MACHINE, step(1, "vault"));
        lab.run(MACHINE, step(2, "vault"));
    }

    void tellNodes() {
        LabMachines.VOTERS.forEach(this::tell);
    }

    void tell(String node) {
        lab.write(node, "vault.yaml", lab.run(MACHINE, "cat /etc/holdfast-backup/vault.yaml"));
        assertThat(lab.run(node, step(3, "a"))).contains("It refuses to delete.");
    }

    /** What the page's step of that number has for that prompt, in one shell. */
    String step(int number, String prompt) {
        return steps.get(number - 1).stream()
                .filter(entry -> entry.machine().equals(prompt))
                .map(Entry::command)
                .collect(Collectors.joining("\n", "set -e\n", "\n"));
    }
}
