package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Waiting for work that may hang. */
@NullMarked
class SlowWorkTest {

    @Test
    void theCallerLeavesWorkThatHangs() {
        Semaphore answer = new Semaphore(0);

        assertThatIOException()
                .isThrownBy(() -> SlowWork.await(answer::acquireUninterruptibly, () -> "no answer for 3 s"))
                .withMessageEndingWith("no answer for 3 s");
        answer.release();
    }

    @Test
    void theFailureOfTheWorkReachesTheCaller() {
        SlowWork.Work refused = () -> {
            throw new IOException("refused");
        };

        assertThatIOException()
                .isThrownBy(() -> SlowWork.await(refused, () -> null))
                .withMessage("refused");
    }
}
