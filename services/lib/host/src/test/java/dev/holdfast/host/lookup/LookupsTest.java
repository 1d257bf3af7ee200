package dev.holdfast.host.lookup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LookupsTest {

    @TempDir
    private Path folder;

    private Duration now = Duration.ZERO;
    private int asked;
    private final Lookups lookups = new Lookups(() -> now);

    @Test
    void anAnswerHoldsUntilItsFileChangesOrAnHourIsOver() throws IOException {
        assertThat(ask(() -> ++asked)).isEqualTo(1);
        now = Duration.ofMinutes(59);
        assertThat(ask(() -> ++asked)).isEqualTo(1);

        Files.createFile(folder.resolve("passwd"));
        assertThat(ask(() -> ++asked)).isEqualTo(2);

        now = now.plusHours(1);
        assertThat(ask(() -> ++asked)).isEqualTo(3);
    }

    @Test
    void aLackIsRememberedLongerThanALookupThatGotNoAnswer() throws IOException {
        assertThatThrownBy(() -> fail(new IOException("no answer"))).hasMessage("no answer");
        now = Duration.ofMinutes(1);
        assertThatThrownBy(() -> fail(new Lack("has none", "none"))).hasMessage("none");
        now = Duration.ofMinutes(2);
        assertThatThrownBy(() -> ask(() -> 1)).hasMessage("none");

        lookups.forget();
        assertThat(ask(() -> 1)).isEqualTo(1);
    }

    private void fail(IOException failure) throws IOException {
        ask(() -> {
            throw failure;
        });
    }

    private Integer ask(Lookups.Lookup<Integer> lookup) throws IOException {
        return lookups.get("question", List.of(folder.resolve("passwd")), Integer.class, lookup);
    }
}
