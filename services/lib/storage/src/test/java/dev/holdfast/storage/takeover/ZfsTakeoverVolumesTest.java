package dev.holdfast.storage.takeover;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.zfs.Pools;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The same on real pools. */
@Tag("long")
class ZfsTakeoverVolumesTest extends TakeoverVolumesTest {

    private @Nullable Pools pools;

    @Override
    Store open(String node) throws IOException {
        if (pools == null) {
            pools = Pools.orSkip();
        }
        return pools.open(node);
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }
}
