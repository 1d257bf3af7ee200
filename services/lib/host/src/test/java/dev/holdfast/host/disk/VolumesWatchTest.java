package dev.holdfast.host.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumesWatchTest {

    @Test
    void oneDiskOfAPoolIsNamedUntilTheKernelRemovesIt(@TempDir Path folder) throws IOException {
        DeviceActivity hung = new DeviceActivity(Path.of("/dev/sda1"), folder.resolve("sda1"));
        DeviceActivity idle = new DeviceActivity(Path.of("/dev/sdb1"), folder.resolve("sdb1"));
        VolumesWatch watch =
                new VolumesWatch(() -> List.of(hung, idle), counts -> counts.inFlight() > 0, () -> true, Duration.ofSeconds(3));
        for (int second = 0; second < 2; second++) {
            Files.writeString(hung.stat(), second + " 0 0 0 0 0 0 0 2 0 0");
            Files.writeString(idle.stat(), second + " 0 0 0 0 0 0 0 0 0 0");
            watch.look(Duration.ofSeconds(second));
        }

        watch.look(Duration.ofSeconds(5));

        assertThat(watch.hanging()).contains(hung.name());
        assertThat(watch.stalled()).containsEntry(hung.name(), Duration.ofSeconds(4)).containsEntry(idle.name(), Duration.ZERO);

        Files.delete(hung.stat());
        watch.look(Duration.ofSeconds(6));

        assertThat(watch.hanging()).isEmpty();
    }
}
