package dev.holdfast.storage.zfs;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.storage.volume.VolumeContract;
import java.io.IOException;
import java.util.Optional;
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

    @Override
    protected StagedVolume staged(String node, String guest) throws IOException {
        return StagedVolume.of(pools.mounts(node), Optional.of(pools.pool(node) + "/volumes"), guest);
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }
}
