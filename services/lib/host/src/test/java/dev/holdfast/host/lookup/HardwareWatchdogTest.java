package dev.holdfast.host.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardwareWatchdogTest {

    @TempDir
    private Path folder;

    @Test
    void theFirstDeviceThatIsNoSoftdogIsFound() throws IOException {
        assertThat(HardwareWatchdog.in(folder.resolve("none"))).isEmpty();
        Files.writeString(
                Files.createDirectory(folder.resolve("watchdog0")).resolve("identity"), "Software Watchdog\n");
        assertThat(HardwareWatchdog.in(folder)).isEmpty();

        Files.writeString(Files.createDirectory(folder.resolve("watchdog1")).resolve("identity"), "iTCO_wdt\n");

        assertThat(HardwareWatchdog.in(folder)).contains(new HardwareWatchdog(Path.of("/dev/watchdog1"), "iTCO_wdt"));
    }
}
