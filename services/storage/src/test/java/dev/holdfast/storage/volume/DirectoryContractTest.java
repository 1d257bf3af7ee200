package dev.holdfast.storage.volume;

import dev.holdfast.storage.directory.Store;
import java.io.IOException;

class DirectoryContractTest extends VolumeContract {

    @Override
    protected Store open(String node) throws IOException {
        return Store.open(folder.resolve(node));
    }
}
