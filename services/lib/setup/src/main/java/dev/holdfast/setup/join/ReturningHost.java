package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.node.disk.ReturnOrder;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.local.ForegroundNode;
import dev.holdfast.storage.takeover.CopyPromotion;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** This host, whose node was lost at a takeover, as it joins the new cluster with its volumes. */
@NullMarked
public record ReturningHost(NodeConfig old) {

    /** Finds its node, and stops it. One that has not heard of a takeover may be well, and is left to a person. */
    public static ReturningHost stopped() {
        NodeConfig old = NodeHere.find()
                .orElseThrow(() -> Failure.badInput("--keep-volumes: this host has no node. Leave the option out"));
        ReturningHost host = new ReturningHost(old);
        try {
            if (ForegroundNode.open(host.folder(), List.of()).isOn()
                    && TakeoverNotice.known(host.folder(), old.cluster().clusterId())
                            .isEmpty()) {
                throw Failure.failed(
                        "node %s runs, and has not heard of a takeover. If there was one, run 'systemctl stop holdfast@%1$s' first"
                                .formatted(old.node()));
            }
        } catch (IOException unreadable) {
            throw Failure.failed(String.valueOf(unreadable.getMessage()), unreadable);
        }
        Systemd.stop(old.node());
        return host;
    }

    /** What it cannot keep, if it has no saved state. */
    public Optional<String> warning() {
        return savedState().isPresent()
                ? Optional.empty()
                : Optional.of("warning: this host has no saved state. Its newest volumes and replicas become branches, "
                        + "but not its named snapshots, "
                        + "nor what a mirror holds beyond its replica. Copy those out first if you need them");
    }

    private Optional<SavedState> savedState() {
        try {
            return SavedState.read(stateFile());
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private NodeFolder folder() {
        return UnitFolder.FOLDER.node(old.node());
    }

    /** The node keeps its name, because its volumes are mounted below it. */
    public Greeting greeting(String address) {
        return Greeting.ofNew(old.node(), address);
    }

    /** In any other cluster, the floors and snapshots here would outrank those of its guests. */
    void requireSuccessor(long epochsOfInviter) {
        long own = savedState().map(saved -> saved.state().epochs()).orElse(0L);
        if (epochsOfInviter <= own + CopyPromotion.RETURN_GAP) {
            throw Failure.failed(
                    "--keep-volumes: that cluster has not taken over from the cluster of this host. To join without the volumes: "
                            + MachineCheck.reset(old.node()));
        }
    }

    void install(FileBundle files) throws IOException {
        Path staged = folder().root().resolve("joining");
        FileTree.delete(staged);
        files.writeTo(staged);
        new ReturnOrder(folder().machine()).give(stateFile());
        new NodeRenewal(UnitFolder.FOLDER, old).install(new ClusterFolder(staged));
        FileTree.delete(folder().takeover());
        FileTree.delete(staged);
    }

    /** A takeover of its own that was given up may have replaced the node's state, and has kept the old one. */
    private Path stateFile() throws IOException {
        Optional<TakeoverNotice> own = TakeoverNotice.prepared(folder());
        boolean isGivenUp = own.isPresent()
                && TakeoverNotice.stored(folder(), own.get().clusterId())
                        .filter(own.get()::equals)
                        .isEmpty();
        return isGivenUp ? folder().takeover().resolve("state") : SavedState.fileOf(folder());
    }
}
