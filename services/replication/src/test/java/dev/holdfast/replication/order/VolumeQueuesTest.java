package dev.holdfast.replication.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class VolumeQueuesTest {
    @Test
    void anIdleVolumeKeepsNoThreadAndStillTakesWork() throws Exception {
        try (VolumeQueues queues = new VolumeQueues(Duration.ofMillis(1))) {
            Thread first = workerOf(queues);

            first.join();

            assertThat(workerOf(queues)).isNotSameAs(first);
        }
    }

    private static Thread workerOf(VolumeQueues queues) throws Exception {
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        queues.add("db", () -> worker.complete(Thread.currentThread()));
        return worker.get();
    }
}
