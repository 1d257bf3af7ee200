package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.core.guest.VolumeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledSecretsTest {

    @Test
    void neitherAPasswordNorItsHashIsTold(@TempDir Path folder) throws IOException {
        Path closed = Files.createTempFile(folder, "closed", ".conf");
        Path named = Files.writeString(folder.resolve("named"), "hunter2");

        String text = Installed.text(List.of(
                guest(Map.of("A", closed.toString(), "B", "secret-file:" + named, "PASSWORD", "/like/a/path"))));

        assertThat(text).contains(closed + "\tthere", named + "\tthere").doesNotContain("/like/a/path");
    }

    @Test
    void onlyGuestsOfTheNodesOwnUserReadItsKeys() {
        GuestSpec plain = guest(Map.of());

        assertThat(Installed.keyReaders(List.of(plain), 0)).startsWith("keys\tdb\t");
        assertThat(Installed.keyReaders(List.of(plain.running(new RunAs("nobody", null), null, null)), 0)).isEmpty();
    }

    private static GuestSpec guest(Map<String, String> environment) {
        return new GuestSpec("db", List.of("sh"), environment, VolumeKind.DIRECTORY, null, 5432,
                new ProbeSpec.Tcp(ProbeTiming.DEFAULT), RestartPolicy.DEFAULT,
                ReplicationPolicy.DEFAULT, null, RequestedState.STARTED, NodeRules.ANY, GuestSpec.DEFAULT_STOP_GRACE);
    }
}
