package dev.holdfast.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.remote.RunOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatchTest {

    private static final String RETRY =
            "Save(<data/0a1b>) returned error, retrying after 1s: server response unexpected (500)";

    private final Watch watch = new Watch(RunOptions.NODE);

    @Test
    void aRunThatOnlyRefreshesItsLockIsSilentAfterFiveMinutes() {
        assertThat(watch.at(seconds(10), 1_000_000, 7)).isEqualTo(Watch.Verdict.WORKING);
        assertThat(watch.at(seconds(309), 1_004_000, 7)).isEqualTo(Watch.Verdict.WORKING);
        assertThat(watch.at(seconds(310), 1_008_000, 7)).isEqualTo(Watch.Verdict.SILENT);
    }

    @Test
    void aSilentTargetIsReportedWithinSixMinutes() {
        RunOptions node = RunOptions.NODE;

        assertThat(node.silence().plus(node.grace()).plus(node.grace().dividedBy(2)))
                .isLessThan(Duration.ofMinutes(6));
    }

    @Test
    void bytesAloneAndCountsAloneAreProgress() {
        assertThat(watch.at(seconds(300), Watch.LEAST_BYTES, 0)).isEqualTo(Watch.Verdict.WORKING);
        assertThat(watch.at(seconds(600), Watch.LEAST_BYTES, 1)).isEqualTo(Watch.Verdict.WORKING);
    }

    @Test
    void aRequestThatFailsForAMinuteEndsTheRunThoughBytesMove() {
        watch.heard(RETRY, seconds(10));
        watch.heard(RETRY, seconds(69));
        assertThat(watch.at(seconds(69), 1L << 30, 0)).isEqualTo(Watch.Verdict.WORKING);

        watch.heard(RETRY, seconds(70));
        assertThat(watch.at(seconds(70), 2L << 30, 0)).isEqualTo(Watch.Verdict.RETRYING);
    }

    @Test
    void failuresThatWereOvercomeDoNotAddUp() {
        watch.heard(RETRY, seconds(0));
        watch.heard(RETRY.replace("0a1b", "2c3d"), seconds(70));
        watch.heard(RETRY, seconds(200));
        watch.heard("Save(<data/0a1b>) operation successful after 1 retries", seconds(201));
        watch.heard(RETRY, seconds(270));

        assertThat(watch.at(seconds(270), 0, 0)).isEqualTo(Watch.Verdict.WORKING);
    }

    private static Duration seconds(int count) {
        return Duration.ofSeconds(count);
    }
}
