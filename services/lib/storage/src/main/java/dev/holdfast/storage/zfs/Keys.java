package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of one guest's encrypted datasets. No stream carries them: what comes raw from another node is its own root and
 * comes without its key, so each node has to know where to find it.
 */
final class Keys {

    /** User property, inherited: where the keys of encrypted volumes lie on this node. */
    static final String LOCATION = "holdfast:keylocation";

    /** Deriving a key from a passphrase takes the processor a while, and replicas arrive every few seconds. */
    private static final Duration BELIEVED = Duration.ofMinutes(10);

    private final Zfs zfs;
    private final String container;
    /** By {@link System#nanoTime}; null if no key has fitted yet. */
    private volatile Long fitted;

    /** @param container the guest's own dataset */
    Keys(Zfs zfs, String container) {
        this.zfs = zfs;
        this.container = container;
    }

    /**
     * The key of an encrypted dataset, as this node knows of it.
     *
     * @param root the dataset whose key it is
     * @param location empty if only a person knows it
     */
    private record Key(boolean loaded, String root, Optional<String> location) {}

    private Key key(Dataset dataset) throws IOException {
        List<String> known = zfs.run(List.of(
                "zfs", "get", "-H", "-o", "value", "keystatus,encryptionroot," + LOCATION, dataset.name()));
        String root = known.get(1);
        String own = zfs.run(List.of("zfs", "get", "-H", "-o", "value", "keylocation", root)).getFirst();
        return new Key(
                known.get(0).equals("available"), root,
                Stream.of(known.get(2), own).filter(location -> location.contains("://")).findFirst());
    }

    /** Before it is mounted. */
    void load(Dataset dataset) throws IOException {
        if (dataset.isEncrypted()) {
            Key key = key(dataset);
            if (!key.loaded()) {
                load(dataset, key);
            }
        }
    }

    private void load(Dataset dataset, Key key) throws IOException {
        zfs.run(List.of("zfs", "load-key", "-L", location(dataset, key), key.root()));
    }

    /**
     * Sees to it that a volume made from this dataset can be mounted, before anything is changed for it. When its history
     * changes hands ZFS forgets a key that somebody has loaded: this node must know where to find it.
     */
    void require(Dataset dataset) throws IOException {
        if (!dataset.isEncrypted()) {
            return;
        }
        Key key = key(dataset);
        if (!key.loaded()) {
            load(dataset, key);
        } else if (key.root().equals(dataset.name())) {
            tryOut(dataset, key);
        }
    }

    /** Why {@link #require} would refuse one of these; empty if none. Loads nothing. */
    Optional<String> missing(List<Dataset> datasets) {
        if (fitted != null && System.nanoTime() - fitted < BELIEVED.toNanos()) {
            return Optional.empty();
        }
        try {
            for (Dataset dataset : datasets) {
                if (dataset.isEncrypted()) {
                    Key key = key(dataset);
                    if (!key.loaded() || key.root().equals(dataset.name())) {
                        tryOut(dataset, key);
                    }
                }
            }
            fitted = System.nanoTime();
            return Optional.empty();
        } catch (IOException missing) {
            return Optional.of(missing.getMessage());
        }
    }

    private void tryOut(Dataset dataset, Key key) throws IOException {
        zfs.run(List.of("zfs", "load-key", "-n", "-L", location(dataset, key), key.root()));
    }

    private String location(Dataset dataset, Key key) throws IOException {
        return key.location()
                .orElseThrow(() -> new IOException(
                        dataset.name() + " is encrypted and this node does not know where its key is: 'zfs set " + LOCATION
                                + "=file:///PATH " + container + "' sets the location, 'zfs load-key -n -L file:///PATH "
                                + dataset.name() + "' tests the key"));
    }
}
