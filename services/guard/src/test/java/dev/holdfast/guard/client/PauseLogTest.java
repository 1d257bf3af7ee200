package dev.holdfast.guard.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One object writes and another reads, as two services do. */
class PauseLogTest {

    @TempDir
    private Path run;

    @Test
    void theNextProcessSeesAPauseThatWasNeverEnded(@TempDir Path run) {
        PauseLog.Entry entry = new PauseLog(run, "db", 1).begin();
        assertThat(new PauseLog(run, "db", 1).isOpen()).isTrue();

        entry.end();
        assertThat(new PauseLog(run, "db", 1).isOpen()).isFalse();
    }

    @Test
    void pausesThatOverlapCountOnce() {
        PauseLog writer = log(1);
        writer.begin();
        writer.begin();
        long now = System.nanoTime();

        assertThat(log(1).between(now, now + 1000)).isEqualTo(Duration.ofNanos(1000));
    }

    @Test
    void aPauseThatNobodyEndsIsLimited() {
        log(1).begin();

        assertThat(log(1).between(0, Long.MAX_VALUE)).isEqualTo(PauseLog.LONGEST);
    }

    @Test
    void aPauseThatHasEndedIsNotOpenedAgain() {
        PauseLog.Entry pause = log(1).begin();
        pause.end();
        pause.endWithin(Duration.ofMinutes(1));

        assertThat(log(1).between(0, System.nanoTime())).isPositive();
        assertThat(log(1).between(System.nanoTime(), Long.MAX_VALUE)).isZero();
    }

    @Test
    void aPauseOfAnotherRunDoesNotCount() {
        log(1).begin();

        assertThat(log(2).between(0, Long.MAX_VALUE)).isZero();
    }

    @Test
    void theFileDoesNotGrow() {
        PauseLog writer = log(1);
        for (int i = 0; i < 1000; i++) {
            writer.begin().end();
        }

        assertThat(run.resolve("pauses/db")).hasSize(6144);
    }

    @Test
    void writesThatPassAreAPauseOnlyOnceTheirProcessSaysNothingMore() {
        long before = System.nanoTime();
        new WritePause(log(1)).putOff();
        long later = System.nanoTime() + Duration.ofHours(1).toNanos();

        assertThat(log(1).between(0, before + Duration.ofSeconds(2).toNanos())).isZero();
        assertThat(log(1).between(later, later + 1000)).isEqualTo(Duration.ofNanos(1000));
    }

    @Test
    void theNextProcessEndsTheWaitOfWritesAndKeepsItsLength() {
        new WritePause(log(1)).begin();
        long waiting = System.nanoTime();
        long stillWaiting = System.nanoTime();
        log(1).begin().end();

        new WritePause(log(1)).end();

        assertThat(log(1).between(waiting, stillWaiting)).isEqualTo(Duration.ofNanos(stillWaiting - waiting));
        assertThat(log(1).between(System.nanoTime(), Long.MAX_VALUE)).isZero();
    }

    private PauseLog log(long epoch) {
        return new PauseLog(run, "db", epoch);
    }
}
