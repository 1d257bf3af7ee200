package dev.holdfast.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class CrashLogTest {

    private final Path folder;
    private Duration now = Duration.ofHours(1);

    CrashLogTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private CrashLog process(String boot) {
        now = now.plusMinutes(1);
        return new CrashLog(folder, boot, () -> now);
    }

    @Test
    void onlyAProcessThatHasRunAndDoesNotEndInOrderCounts() {
        process("boot").note();
        try (CrashLog reloaded = process("boot")) {
            reloaded.note();
        }
        assertThat(process("boot").crashes()).isEqualTo(1);

        process("boot").note();

        assertThat(process("boot").crashes()).isEqualTo(2);
    }

    @Test
    void aCrashCountsForTenMinutesAndNotBeyondABoot() {
        process("boot").note();
        assertThat(process("next boot").crashes()).isZero();
        CrashLog running = process("boot");
        assertThat(running.crashes()).isEqualTo(1);

        now = now.plusMinutes(8);

        assertThat(running.crashes()).isZero();
    }

    @Test
    void aDamagedFileCountsNothing() throws IOException {
        Files.writeString(folder.resolve("starts"), "boot\n\0\0\n");

        assertThat(process("boot").crashes()).isZero();
    }
}
