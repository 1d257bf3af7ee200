package dev.holdfast.node.disk;

import dev.holdfast.broker.BrokerStorage;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.node.broker.QuorumJoin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The broker's part of a node that joins anew: what is there is moved aside, and the broker copies all from the others. */
final class BrokerFolder {

    private static final String NONE = "none";

    private final NodeConfig config;
    private final NodeFolder folder;

    BrokerFolder(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.folder = folder;
    }

    /** Id of the directory as it is formatted; {@code none} if it is not. */
    String directoryId() throws IOException {
        return BrokerStorage.isFormatted(folder.kafka())
                ? BrokerStorage.directoryId(folder.kafka()).toString()
                : NONE;
    }

    /** A node that has just got its vote has no log yet. */
    void formatForNewVoter() throws IOException {
        if (config.isVoter() && QuorumJoin.isOrdered(folder) && !BrokerStorage.isFormatted(folder.kafka())) {
            makeAnew(NONE);
        }
    }

    /** @param givenUp id of the directory that was there before */
    void makeAnew(String givenUp) throws IOException {
        if (!givenUp.equals(NONE) && directoryId().equals(givenUp)) {
            Path aside = folder.root().resolve("kafka-older");
            FileTree.delete(aside);
            Files.move(folder.kafka(), aside);
        }
        // The decision maker's state is copied anew too.
        FileTree.delete(folder.root().resolve("streams"));
        if (!BrokerStorage.isFormatted(folder.kafka())) {
            FileTree.delete(folder.kafka());
            Files.createDirectories(folder.kafka());
            QuorumJoin.order(folder);
            BrokerStorage.formatToJoin(config, folder.kafka());
        }
    }
}
