package dev.holdfast.node.process;

import dev.holdfast.cluster.config.AppliedAddresses;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices that the log gave this node another address. Each process of the node has one, since each listens on the address. */
public final class AddressWatch {

    private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(1);

    private AddressWatch() {}

    /** @param onMove told the new address once, in a thread of its own */
    public static void start(NodeConfig config, NodeFolder folder, Consumer<String> onMove) {
        Thread.ofPlatform().daemon().name("address-watch").start(() -> {
            Optional<String> moved = Optional.empty();
            while (moved.isEmpty()) {
                LockSupport.parkNanos(EVERY.toNanos());
                moved = moved(config, folder);
            }
            onMove.accept(moved.get());
        });
    }

    /** An edit of node.yaml alone restarts nothing. */
    private static Optional<String> moved(NodeConfig config, NodeFolder folder) {
        try {
            return Optional.ofNullable(AppliedAddresses.read(folder).byNode().get(config.node()))
                    .filter(address -> !address.equals(config.address()))
                    .filter(address -> address.equals(ConfigFile.readNode(folder.nodeYaml()).address()));
        } catch (IOException | UncheckedIOException | InvalidConfig unreadable) {
            LOG.debug("the address of this node cannot be read: {}", unreadable.getMessage());
            return Optional.empty();
        }
    }
}
