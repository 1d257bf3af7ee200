package dev.holdfast.host.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskProbeTest {

    private static final Path FOLDER = Path.of("kafka");

    private final AtomicLong nanos = new AtomicLong();

    @Test
    void aWriteThatHangsIsSeenWhileItHangsAndAfterwardsForWhatItTook() {
        DiskProbe[] probe = new DiskProbe[1];
        Duration[] meanwhile = new Duration[2];
        probe[0] = new DiskProbe(FOLDER, Duration.ZERO, () -> {
            nanos.addAndGet(Duration.ofSeconds(40).toNanos());
            meanwhile[0] = probe[0].pending();
            meanwhile[1] = probe[0].latest();
        }, nanos::get);

        probe[0].once();

        assertThat(meanwhile).containsOnly(Duration.ofSeconds(40));
        assertThat(probe[0].pending()).isZero();
        assertThat(probe[0].latest()).isEqualTo(Duration.ofSeconds(40));
    }

    @Test
    void aDiskThatRefusesDoesAnswer() {
        DiskProbe probe = new DiskProbe(FOLDER, Duration.ZERO, () -> {
            throw new IOException("No space left on device");
        }, nanos::get);

        probe.once();

        assertThat(probe.pending()).isZero();
    }
}
