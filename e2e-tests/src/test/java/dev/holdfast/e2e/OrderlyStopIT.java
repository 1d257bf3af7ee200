package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is stopped without a drain still stops its guests in order. */
@Order(20)
@Tag("long")
class OrderlyStopIT {

    @Test
    void aGuestThatNeedsAMomentToSaveItsWorkGetsIt() throws IOException {
        try (TestCluster cluster = TestCluster.withoutGuests("saves")) {
            Path saved = cluster.folder().resolve("saved");
            Path file = Files.writeString(cluster.folder().resolve("saves.yaml"), """
                    name: saves
                    command: [sh, -c, 'trap "sleep 2; touch %s; exit" TERM; sleep 3600 & wait']
                    port: 7778
                    probe: {kind: command, command: ["true"]}
                    stopGrace: 10s
                    """.formatted(saved));
            cluster.holdfast(ExitCode.OK, "guest", "add", file.toString());
            String owner = cluster.owner();

            cluster.holdfast(ExitCode.OK, "node", "stop", owner, "--no-drain");

            assertThat(saved).exists();
            cluster.start(owner);
            cluster.awaitLive(owner);
        }
    }
}
