package dev.holdfast.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PoolNewsTest {

    private static final long GIB = 1L << 30;

    private PoolHealth health = folder(10 * GIB);
    private final PoolNews news = new PoolNews(() -> health);

    @Test
    void aFolderWhoseFiguresOnlyMoveIsSentAtFirstAndThenSeldom() {
        assertThat(sentOf(1, 30)).containsExactly(1L, 2L, 3L, 4L, 5L);
        health = folder(11 * GIB);

        assertThat(sentOf(31, 130)).containsExactly(60L, 120L);
    }

    @Test
    void whatMeansSomethingElseIsSentAtOnce() {
        sentOf(1, 10);
        health = folder(100 * GIB - 1);
        assertThat(sentOf(11, 20)).startsWith(11L).hasSize(5);

        health = health.withFilling(List.of(new FillingDisk("/log", 100, 85, 0, List.of())));
        assertThat(sentOf(21, 30)).startsWith(21L).hasSize(5);
    }

    @Test
    void aFailedFolderAndAZfsPoolAreInEveryHeartbeat() {
        health = new PoolHealth("/srv/volumes", PoolState.FAULTED, 0, 0, 0, null, "Input/output error");
        assertThat(sentOf(1, 20)).hasSize(20);

        health = new PoolHealth("tank", PoolState.ONLINE, 100, 12, 0, null, "");
        assertThat(sentOf(21, 40)).hasSize(20);
    }

    private List<Long> sentOf(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .filter(seq -> news.in(seq) != null)
                .boxed()
                .toList();
    }

    private static PoolHealth folder(long used) {
        return new PoolHealth("/srv/volumes", PoolState.ONLINE, 100 * GIB, used, 0, null, "", List.of());
    }
}
