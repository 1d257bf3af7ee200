package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.Transcript.Entry;
import dev.holdfast.setup.pairing.Invitation;
import dev.holdfast.view.output.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/getting-started.md on three machines without Java, and compares what the commands print with the page. */
@Tag("release")
@NeedsMachines
class GettingStartedIT {

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");
    private final PageReader reader = new PageReader(lab);
    /** On a busy host the guest may run elsewhere than the page says: two machines then swap their parts. */
    private final Map<String, String> swapped = new HashMap<>();

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    @Test
    void thePageLeadsToAGuestThatSurvivesAPulledPlug() throws IOException {
        reader.prepareBareHosts();
        long begun = System.nanoTime();
        for (List<Entry> block : Transcript.of(Files.readString(Path.of("..", "docs", "getting-started.md")))) {
            if (block.getFirst().command().equals(Transcript.PULL)) {
                eachMachineHasOnlyItsOwnSecrets();
                pullThePlug(block.getFirst().machine());
            } else if (PageReader.isForThreeTerminals(block)) {
                reader.runTogether(block);
            } else {
                block.stream().map(this::withSwappedHost).forEach(reader::repeatUntilAsShown);
            }
        }
        System.out.println("From the first command to the end of the page: " + Span.of(Duration.ofNanos(System.nanoTime() - begun)));
        assertThat(swapped).as("a plug was pulled").isNotEmpty();
    }

    private Entry withSwappedHost(Entry entry) {
        return new Entry(swapped.getOrDefault(entry.machine(), entry.machine()), entry.command(), entry.shown());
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
