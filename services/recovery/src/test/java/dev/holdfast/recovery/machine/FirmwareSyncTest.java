package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirmwareSyncTest {

    @TempDir
    private Path folder;

    @Test
    void aStateIsSyncedWhenItAppearsOrIsReplacedAndNotWhileItRests() throws IOException {
        Path state = folder.resolve("state");
        FirmwareSync sync = new FirmwareSync(List.of(state));
        assertThat(sync.syncChanged()).isEmpty();

        Files.writeString(state, "first");
        assertThat(sync.syncChanged()).containsExactly(state);
        assertThat(sync.syncChanged()).as("for a write in the same tick").containsExactly(state);
        assertThat(sync.syncChanged()).isEmpty();

        Files.move(Files.writeString(folder.resolve("next"), "second"), state, StandardCopyOption.ATOMIC_MOVE);
        assertThat(sync.syncChanged()).containsExactly(state);
    }
}
