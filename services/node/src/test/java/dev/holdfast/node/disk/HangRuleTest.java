package dev.holdfast.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.broker.PeerDisks;
import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.disk.HangRule;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HangRuleTest {

    private final HangRule rule = new HangRule(Duration.ofSeconds(3));

    @Test
    void aDiskThatCompletesNothingForTheLimitHangs() {
        look(0, 6, true);
        assertThat(look(0, 7, true)).isFalse();
        assertThat(look(3, 7, true)).isFalse();
        assertThat(look(4, 7, true)).isTrue();
        assertThat(look(5, 8, true)).isFalse();
    }

    @Test
    void aWriteThatWaitsBehindOthersIsNoReasonToEndGuests() {
        for (int second = 0; second < 300; second++) {
            assertThat(look(second, second / 3, true)).isFalse();
        }
    }

    @Test
    void aDeviceThatCountsNothingProvesNothing() {
        look(0, 0, true);

        assertThat(look(300, 0, true)).isFalse();
    }

    @Test
    void storageThatHangsUnderAllNodesEndsNoGuests() {
        look(0, 6, false);
        look(0, 7, false);

        assertThat(look(300, 7, false)).isFalse();
        assertThat(PeerDisks.allAnswer("/d/machine\t0\t12\n/d/volumes\t0\t12000\n")).isTrue();
        assertThat(PeerDisks.allAnswer("/d/machine\t0\t12\n/d/volumes\t61000\t61000\n")).isFalse();
    }

    @Test
    void onlyTheDiskOfTheLogSaysWhetherItsLeaderIsSlow() {
        Duration limit = Duration.ofMillis(1_500);

        assertThat(PeerDisks.logIsSlow("/d/volumes\t9000\t9000\n/d/kafka\t0\t12\n", limit)).isFalse();
        assertThat(PeerDisks.logIsSlow("/d/volumes\t0\t12\n/d/kafka\t2000\t2000\n", limit)).isTrue();
    }

    @Test
    void theKernelTellsWhatADeviceHasCompleted() {
        assertThat(DeviceActivity.statOf(0x10305)).isEqualTo(Path.of("/sys/dev/block/259:5/stat"));
        assertThat(DeviceActivity.Counts.parse("  40 1 2 3  2 5 6 7 1 9 10\n")).isEqualTo(new DeviceActivity.Counts(42, 1));
        assertThat(DeviceActivity.Counts.parse("40 1 2 3 2 5 6 7 0 9 10 100 1 1 1 1000 1\n").completed()).isEqualTo(1142);
    }

    private boolean look(int second, long completed, boolean othersAnswer) {
        return rule.hangs(true, completed, () -> othersAnswer, Duration.ofSeconds(second));
    }
}
