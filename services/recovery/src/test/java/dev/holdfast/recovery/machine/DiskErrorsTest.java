package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.qemu.monitor.QemuMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiskErrorsTest {

    private Duration now = Duration.ZERO;

    @Test
    void anErrorCountsForAMinuteAfterItWasLastSeen() {
        DiskErrors errors = new DiskErrors(() -> now.toNanos());
        errors.hear(error("read"));
        errors.hear(error("write"));
        now = Duration.ofSeconds(50);
        errors.hear(error("write"));
        assertThat(errors.recent())
                .extracting(DiskFault::kind)
                .containsExactly(DiskFault.Kind.READ, DiskFault.Kind.WRITE);

        now = Duration.ofSeconds(70);

        assertThat(errors.recent()).containsExactly(new DiskFault(DiskFault.Kind.WRITE, "disk0", "Input/output error"));
    }

    private static QemuMessage error(String operation) {
        return new QemuMessage("""
                {"event":"BLOCK_IO_ERROR","data":{"device":"disk0","node-name":"raw-disk0","operation":"%s",
                "action":"report","nospace":false,"reason":"Input/output error"}}""".formatted(operation));
    }
}
