package dev.holdfast.storage.volume;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.staging.StagedVolume;
import java.io.IOException;
import java.util.Optional;

class DirectoryContractTest extends VolumeContract {

    @Override
    protected Store open(String node) throws IOException {
        return Store.open(folder.resolve(node));
    }

    @Override
    protected StagedVolume staged(String node, String guest) {
        return StagedVolume.of(folder.resolve(node).resolve("volumes"), Optional.empty(), guest);
    }
}
