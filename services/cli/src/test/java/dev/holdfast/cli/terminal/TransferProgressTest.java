package dev.holdfast.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.Progress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TransferProgressTest {

    private final StringWriter shown = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();

    @Test
    void aLogGetsALineForEachStepAndEveryTenSeconds() {
        Progress progress = new TransferProgress(new PrintWriter(shown), false, nanos::get);

        progress.at("restoring", 0, 2048);
        progress.at("restoring", 512, 2048);
        nanos.set(Duration.ofSeconds(10).toNanos());
        progress.at("restoring", 1024, 2048);
        progress.at("checking", 0, 0);

        assertThat(shown.toString().lines())
                .containsExactly(
                        "restoring: 0 B of 2.0 KiB (0 %)", "restoring: 1.0 KiB of 2.0 KiB (50 %)", "checking ...");
    }

    @Test
    void aTerminalIsLeftWithAnEmptyLine() {
        try (TransferProgress progress = new TransferProgress(new PrintWriter(shown), true, nanos::get)) {
            progress.at("restoring", 512, 0);
        }

        assertThat(shown).hasToString("\r\033[Krestoring: 512 B\r\033[K");
    }
}
