package dev.holdfast.storage.zfs;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.VolumeContract;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The contract on a real pool. */
@Tag("long")
class ZfsContractTest extends VolumeContract {

    private Pools pools;

    @Override
    protected Store open(String node) throws IOException {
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
