package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.operations.guest.ProcessorChoice;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.command.ProcessorModels;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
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

    /**
     * Refuses a machine that could not start here, before any of it is fetched.
     *
     * @param plannedBytes memory of the machines that are restored before it
     */
    void requireStartable(GuestSpec spec, ClusterState state, long plannedBytes) {
        if (spec.machine() == null) {
            return;
        }
        String refusal =
                "%s could not start on node %s: %%s. Mend that, change the guest with --set, or restore it on another node"
                        .formatted(spec.name(), node.name());
        try {
            Lookups lookups = Lookups.fresh();
            Prerequisites.check(spec, MachineSockets.of(node.volumes().resolveSibling("run"), spec.name()), lookups);
            ProcessorModels.require(spec.machine(), lookups);
            Prerequisites.memory(
                    spec.machine().memoryBytes(), Math.max(0, NodeMemory.now().available() - plannedBytes));
        } catch (IOException | InvalidGuestSpec lack) {
            throw Failure.failed(refusal.formatted(lack.getMessage()));
        }
        MachineHost host = state.node(node.name()).host();
        Reason lack = host == null
                ? null
                : host.lacks(spec.machine(), state.load(node.name()).machineBytes() + plannedBytes);
        if (lack != null) {
            throw Failure.failed(refusal.formatted("it " + lack.text()));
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
        AdaptedSpec changed = spec.set(assignments);
        return new AdaptedSpec(ProcessorChoice.ofEdit(changed.spec(), cluster.state(), progress), changed.notes())
                .onNodes(
                        config.nodes().stream()
                                .filter(Predicate.not(cluster.state()::isGuestless))
                                .toList(),
                        node.name())
                .onStorage(node.dataset().isPresent() ? VolumeKind.ZFS : VolumeKind.DIRECTORY);
    }
}
