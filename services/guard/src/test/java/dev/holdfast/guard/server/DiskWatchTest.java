package dev.holdfast.guard.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.host.disk.DeviceActivity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
    private final List<String> said = new ArrayList<>();
    private final DiskWatch watch = new DiskWatch(said::add);
    private Path stat;

    @BeforeEach
    void aDeviceThatKeepsACountHasARequestInFlight(@TempDir Path folder) throws IOException {
        stat = folder.resolve("stat");
        watch.take(new Request.WatchDisks(
                List.of(new DeviceActivity(Path.of("/dev/sda"), stat)), false, Duration.ofSeconds(3)));
        look(0, 6);
        look(2, 7);
    }

    @Test
    void whileTheServicesRunItIsTheirsToJudge() throws IOException {
        look(60, 7);

        assertThat(watch.hangs()).isFalse();
    }

    @Test
    void itHangsOnceItHasCompletedNothingForTheLimitSinceTheServicesWent() throws IOException {
        watch.servicesAre(ServicesState.RESTARTING);
        look(10, 7);
        look(13, 7);
        assertThat(watch.hangs()).isFalse();

        look(14, 7);
        assertThat(watch.hangs()).isTrue();
        assertThat(said).singleElement().asString().contains("/dev/sda");

        look(15, 8);
        assertThat(watch.hangs()).isFalse();
    }

    private void look(int second, int completed) throws IOException {
        Files.writeString(stat, completed + " 0 0 0 0 0 0 0 1 0 0");
        watch.look(Duration.ofSeconds(second));
    }
}
