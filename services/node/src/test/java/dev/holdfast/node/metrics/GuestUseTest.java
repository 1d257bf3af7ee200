package dev.holdfast.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.ProcessIdentity;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class GuestUseTest {
    @Test
    void theTimesOfEndedChildrenCountWhateverTheProgramIsCalled() {
        assertThat(GuestUse.ticksIn("7 (a) S 1 (b) S 1 7 7 0 -1 4194304 90 0 0 0 1000 200 30 4 20 0 1 0 555 1 2\n"))
                .isEqualTo(1234);
    }

    @Test
    void aRealProcessHasUsedSomething() {
        GuestUse use = GuestUse.measure("self", List.of(ProcessIdentity.self()));

        assertThat(use.cpuSeconds()).isPositive();
        assertThat(use.memoryBytes()).isGreaterThan(1 << 20);
        assertThat(use.readBytes()).isNotNull();
    }

    @Test
    void whatCannotBeReadHasNoSeriesAndAGuestThatLeftHasNone() {
        try (Measures measures = new Measures()) {
            measures.uses = List.of(new GuestUse("db", 1.5, 4096, null, null));
            assertThat(measures.values())
                    .containsEntry("holdfast_guest_cpu_seconds_total{guest=\"db\",node=\"a\"}", 1.5);
            assertThat(measures.text())
                    .contains("holdfast_guest_memory_bytes{")
                    .doesNotContain("holdfast_guest_disk_read_bytes_total{");

            measures.uses = List.of();
            assertThat(measures.text()).doesNotContain("holdfast_guest_cpu_seconds_total{");
        }
    }
}
