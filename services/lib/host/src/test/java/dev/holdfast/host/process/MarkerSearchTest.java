package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MarkerSearchTest {

    private static final ProcessEntry DB = entry(10);
    private static final ProcessEntry HANGING = entry(20);
    private static final ProcessEntry WEB = entry(30);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final CountDownLatch disk = new CountDownLatch(1);
    private final AtomicInteger reads = new AtomicInteger();
    private final MarkerSearch markers = new MarkerSearch("machine", (machine, pid) -> {
        reads.incrementAndGet();
        if (pid == HANGING.pid()) {
            awaitDisk();
        }
        return pid == WEB.pid() ? null : "guest-" + pid;
    });

    @AfterEach
    void letGo() {
        disk.countDown();
    }

    @Test
    void aProcessThatHangsKeepsNobodyWaitingTwiceAndIsNotForgotten() {
        assertThat(markers.search(List.of(HANGING), SHORT).complete()).isFalse();

        MarkerSearch.Found found = markers.search(List.of(DB, HANGING, WEB), LONG);

        assertThat(found.guests()).isEqualTo(Map.of(DB.identity(), "guest-10"));
        assertThat(found.unread()).containsExactly(HANGING.identity());
    }

    @Test
    void aSearchGoesOnWhereTheOneBeforeItHadToEnd() {
        markers.search(List.of(DB, HANGING, WEB), SHORT);

        MarkerSearch.Found found = markers.search(List.of(DB, HANGING, WEB), LONG);

        assertThat(found.guests()).containsKey(DB.identity());
        assertThat(reads).as("each process once").hasValue(3);
    }

    @Test
    void allIsKnownWhenNothingHangs() {
        MarkerSearch.Found found = markers.search(List.of(DB, WEB), LONG);

        assertThat(found).isEqualTo(new MarkerSearch.Found(Map.of(DB.identity(), "guest-10"), Set.of()));
    }

    private void awaitDisk() {
        try {
            disk.await();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static ProcessEntry entry(int pid) {
        return new ProcessEntry(pid, 1, pid, 'S', 1, pid);
    }
}
