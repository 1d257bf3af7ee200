package dev.holdfast.node.process;

import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Notices that a cluster with one voter has grown. A process knows its voters from its start, so it has to start again. */
@NullMarked
public final class GrowthWatch {

    private static final Duration EVERY = Duration.ofSeconds(2);

    private GrowthWatch() {}

    /** Calls back once, in a thread of its own. */
    public static void start(NodeFolder folder, Runnable onGrowth) {
        Thread.ofPlatform().daemon().name("growth-watch").start(() -> {
            do {
                LockSupport.parkNanos(EVERY.toNanos());
            } while (!hasGrown(folder));
            onGrowth.run();
        });
    }

    private static boolean hasGrown(NodeFolder folder) {
        try {
            return !ConfigFile.readNode(folder.nodeYaml()).cluster().isAlone();
        } catch (UncheckedIOException | InvalidConfig beingEdited) {
            return false;
        }
    }
}
