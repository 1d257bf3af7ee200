package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.junit.jupiter.api.Test;

class RaftBuffersTest {

    private static final int BYTES = 1024;

    private final BatchMemoryPool pool = new BatchMemoryPool(5, BYTES);
    private final ByteBuffer used = pool.tryAllocate(BYTES);

    @Test
    void theLeaderUsesItsBufferAgain() {
        pool.release(used);

        new RaftBuffers(pool, () -> true).onMetadataUpdate(null, null, null);

        assertThat(pool.tryAllocate(BYTES)).isSameAs(used);
    }

    @Test
    void aFollowerFreesABufferThatComesBackLate() {
        RaftBuffers buffers = new RaftBuffers(pool, () -> false);
        buffers.onMetadataUpdate(null, null, null);
        pool.release(used);

        buffers.onMetadataUpdate(null, null, null);

        assertThat(pool.tryAllocate(BYTES)).isNotSameAs(used);
    }
}
