package dev.holdfast.cluster.release;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.schemas.SchemaCatalogue;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Whether a release can take over a node. It only reads. A node that ran this release last is not checked, so no answer of a peer
 * can keep it from restarting.
 *
 * <pre>
 * the folder's last release, or a running peer       this release
 * has schemas in force that this one lacks           is refused
 * has an oldest peer that is newer than this one     is refused
 * is older than the oldest peer of this one          opens the folder, but is refused beside the peer
 * </pre>
 *
 * @param knowsSchema by its derived id
 */
public record UpgradeCheck(Version own, Version oldestPeer, IntPredicate knowsSchema) {

    /**
     * Why this build must not start the node, with the remedy; empty if it may.
     *
     * @param peers the other nodes that may be running
     */
    public static Optional<String> refusal(ClusterConfig config, NodeFolder folder, List<String> peers) {
        return new UpgradeCheck(
                        Releases.CURRENT,
                        Releases.OLDEST_PEER,
                        id -> SchemaCatalogue.load().byId(id).isPresent())
                .refusal(new VersionFile(folder).read(), () -> NodeVersions.ask(config, peers));
    }

    Optional<String> refusal(Optional<VersionReport> folder, Supplier<Map<String, VersionReport>> peers) {
        if (folder.filter(last -> last.version().equals(own)).isPresent()) {
            return Optional.empty();
        }
        return folder.flatMap(last -> tooNew("it last ran", last))
                .or(() -> peers.get().entrySet().stream()
                        .flatMap(peer -> beside(peer.getKey(), peer.getValue()).stream())
                        .findFirst());
    }

    private Optional<String> beside(String node, VersionReport peer) {
        if (peer.version().compareTo(oldestPeer) < 0) {
            return Optional.of("node %s runs Holdfast %s, and %s needs %s or later on all running nodes. "
                            .formatted(node, peer.version(), own, oldestPeer)
                    + "Upgrade to %s first, or stop all nodes and start them with %s".formatted(oldestPeer, own));
        }
        return tooNew("node " + node + " runs", peer);
    }

    private Optional<String> tooNew(String who, VersionReport other) {
        String found = who + " Holdfast " + other.version();
        String remedy = ". Install " + other.version() + " or later here";
        if (!other.schemas().stream().allMatch(knowsSchema::test)) {
            return Optional.of(found + ", and " + own + " cannot read the schemas in force" + remedy);
        }
        if (own.compareTo(other.oldestPeer()) < 0) {
            return Optional.of(
                    found + ", which works only with " + other.oldestPeer() + " or later, and this is " + own + remedy);
        }
        return Optional.empty();
    }
}
