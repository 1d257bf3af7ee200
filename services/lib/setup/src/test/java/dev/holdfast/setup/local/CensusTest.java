package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Markers;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CensusTest {

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a guest, HOLDFAST_MACHINE=some-id, GUEST",
        "its probe or hook, HOLDFAST_EPOCH=1, OTHER",
        "the copy in a proof, HOLDFAST_PROOF=some-id, OTHER"
    })
    void aProcessWithAGuestsNameIsThatGuestOnlyIfAGuardStartedIt(String what, String variable, Role role) {
        try (DummyMachine machine =
                new DummyMachine("a", folder, UUID.randomUUID().toString())) {
            machine.role("node", "HOLDFAST_GUEST=web " + variable + " sleep 1000 &");
            Waiting.until(() -> !findWithGuestName(machine).isEmpty(), Duration.ofSeconds(20));

            assertThat(findWithGuestName(machine))
                    .as(what)
                    .extracting(NodeProcess::role)
                    .containsExactly(role);
        }
    }

    private static List<NodeProcess> findWithGuestName(DummyMachine machine) {
        return machine.census().take().stream()
                .filter(process -> Markers.valueOf(process.pid(), Markers.GUEST).isPresent())
                .toList();
    }
}
