package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The node of this machine onto which guests are restored, and its cluster. */
public record RestoreSite(
        RestoreCluster cluster, ClusterConfig config, TargetNode node, Consumer<String> progress, Fetcher fetcher) {

    /** Fills an empty folder with a backup's files, or throws. */
    @FunctionalInterface
    public interface Fetcher {
        void fetch(Chosen backup, Path folder) throws BackupException, InterruptedException;
    }

    void say(String sentence) {
        progress.accept(sentence);
    }

    void requireLive(ClusterState state) {
        if (!state.node(node.name()).isLive()) {
            throw Failure.failed("node " + node.name() + " is to get the data, and is not running. Start it first");
        }
    }

    /** Refuses what would keep a new guest of that name from starting here. */
    void requireFree(String guest, String storageName, ClusterState state) throws IOException {
        requireLive(state);
        StorageNames.whyNotFound(state, guest, storageName).ifPresent(why -> {
            throw Failure.failed(why);
        });
        if (state.guests().size() >= GuestLimit.MOST) {
            throw Failure.failed(
                    "the cluster has " + GuestLimit.MOST + " guests, which is the limit. Remove one first");
        }
        if (!StagedVolume.isEmpty(node.live(storageName))) {
            throw Failure.failed(
                    ("node %s has data of a removed guest %s in %s. Choose another name with --as or another --node, or add "
                                    + "that guest again and use --replace")
                            .formatted(node.name(), guest, node.live(storageName)));
        }
    }

    /** Those notes for a new guest, and what a removed guest of its name has left. */
    List<String> withWhatIsLeft(String guest, List<String> notes) {
        Stream<String> left =
                cluster.removed(guest).stream().flatMap(removed -> removed.warnings("this backup").stream());
        return Stream.concat(notes.stream(), left).toList();
    }

    /** The specification with what a person has set, as far as it fits this cluster. */
    AdaptedSpec fit(AdaptedSpec spec, List<String> assignments) {
        return spec.set(assignments)
                .onNodes(config.nodes(), node.name())
                .onStorage(node.dataset().isPresent() ? VolumeKind.ZFS : VolumeKind.DIRECTORY);
    }
}
