package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.pairing.Invitation;
import dev.holdfast.view.output.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/getting-started.md on three machines without Java, and compares what the commands print with the page. */
@Tag("release")
@NeedsMachines
class GettingStartedIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");
    /** On a busy host the guest may run elsewhere than the page says: two machines then swap their parts. */
    private final Map<String, String> swapped = new HashMap<>();

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    @Test
    void thePageLeadsToAGuestThatSurvivesAPulledPlug() throws IOException {
        for (String machine : LabMachines.VOTERS) {
            lab.run(machine, "rm -rf /usr/lib/jvm /opt/java /opt/jdk* /var/lib/apt/lists/*; ! java -version");
            lab.copy(LabMachines.PACKAGE.resolveSibling("holdfast_amd64.deb"), machine, "holdfast_amd64.deb");
        }
        long begun = System.nanoTime();
        for (List<Entry> block : Transcript.of(Files.readString(Path.of("..", "docs", "getting-started.md")))) {
            if (block.getFirst().command().equals(Transcript.PULL)) {
                eachMachineHasOnlyItsOwnSecrets();
                pullThePlug(block.getFirst().machine());
            } else if (block.stream().map(Entry::machine).toList().equals(LabMachines.VOTERS)) {
                runTogether(block);
            } else {
                block.forEach(this::repeatUntilAsShown);
            }
        }
        System.out.println("From the first command to the end of the page: " + Span.of(Duration.ofNanos(System.nanoTime() - begun)));
        assertThat(swapped).as("a plug was pulled").isNotEmpty();
    }

    private void runTogether(List<Entry> block) {
        Map<Entry, LabProcess> running = new LinkedHashMap<>();
        String code = "";
        for (Entry entry : block) {
            running.put(entry, lab.start(entry.machine(), entry.command().replaceAll(LabMachines.CODE, code)));
            if (entry.command().startsWith("holdfast create")) {
                code = running.get(entry).awaitOutput(LabMachines.CODE);
            } else if (entry.command().startsWith("holdfast join")) {
                running.get(entry).awaitOutput("passed all checks");
            }
        }
        running.forEach((entry, process) -> assertThat(process.await(0)).matches(entry::isShownBy, entry.shown()));
    }

    /** As a reader does who was faster than the cluster. */
    private void repeatUntilAsShown(Entry entry) {
        LabProcess[] last = {null};
        Waiting.until(() -> {
            // A guest is declared even if the answer came too late.
            String command = last[0] == null ? entry.command() : entry.command().replace("guest add", "guest add --replace");
            last[0] = lab.start(swapped.getOrDefault(entry.machine(), entry.machine()), command);
            return last[0].exitCode() == 0 && entry.isShownBy(last[0].output());
        }, PATIENCE, Duration.ofSeconds(2));
        assertThat(last[0].await(0)).matches(entry::isShownBy, entry.shown());
    }

    private void pullThePlug(String onThePage) {
        String owner = lab.run("client", LabMachines.CURL + "http://10.88.0.50/").strip().replaceAll("(?s).* ", "");
        swapped.put(owner, onThePage);
        lab.off(owner);
    }

    private void eachMachineHasOnlyItsOwnSecrets() {
        for (String machine : LabMachines.VOTERS) {
            assertThat(lab.run(machine, "cd /var/lib/holdfast; find . /dev/shm -name volumes -prune -o -name kafka -prune -o "
                    + "\\( -name '*.key' -o -name '*.password' \\) -print 2> /dev/null; true").lines())
                    .containsExactlyInAnyOrderElementsOf(machine.equals("a")
                            ? List.of("./a/security/node.key", "./security/authority.key")
                            : List.of("./" + machine + "/security/node.key"));
        }
        assertThat(lab.run("a", "ss -ltn")).as("the code has ended").doesNotContain(":" + Invitation.PORT);
    }
}
