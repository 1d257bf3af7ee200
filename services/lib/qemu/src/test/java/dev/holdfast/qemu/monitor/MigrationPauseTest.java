package dev.holdfast.qemu.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MigrationPauseTest {

    private final MigrationPause pause = new MigrationPause();

    @Test
    void aMachineWhoseRestKeepsHalvingKeepsTheShortPause() {
        assertThat(IntStream.rangeClosed(1, 10).map(round -> pause.after(round, (long) round << 32, 1L << 32 >> round)))
                .containsOnly(50);
    }

    @Test
    void eachRoundWithoutProgressDoublesItUpToTwoSeconds() {
        assertThat(IntStream.of(1, 2, 3, 4, 4, 4, 5, 9, 10, 11, 12, 13)
                        .map(round -> pause.after(round, (long) round << 30, 1L << 30)))
                .containsExactly(50, 50, 50, 100, 100, 100, 200, 400, 800, 1600, 2000, 2000);
    }

    @Test
    void syncsWithinOneLongRoundDoNotLengthenIt() {
        long rest = 96L << 20;

        assertThat(IntStream.range(0, 16).map(tick -> pause.after(2 + tick, tick * rest / 16, rest - tick * rest / 16)))
                .containsOnly(50);
    }
}
