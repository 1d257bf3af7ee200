package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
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
        assertThat(Installed.keyReaders(List.of(plain.with(GuestSpec::runAs, RunAs.builder()
                .set(RunAs::user, "nobody")
                .build())), 0)).isEmpty();
    }

    private static GuestSpec guest(Map<String, String> environment) {
        return GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("sh"))
                .set(GuestSpec::environment, environment)
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 5432)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
    }
}
