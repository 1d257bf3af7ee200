package dev.holdfast.setup.local;

import dev.holdfast.core.node.GuestlessVoter;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a new cluster is to be.
 *
 * @param name for people
 * @param nodes 3, 5 or 7 names
 * @param profile timing profile: rapid, fast, default or careful
 * @param registryUrl schema registry; empty for none
 * @param dataset ZFS dataset of the volumes, with {@code {node}} for the node's name; empty for directories
 * @param secure whether with access control
 * @param guestless the voters that run no guests
 */
public record Blueprint(String name, List<String> nodes, String profile, Optional<URI> registryUrl,
        Optional<String> dataset, boolean secure, List<GuestlessVoter> guestless) {

    public Blueprint {
        nodes = List.copyOf(nodes);
        guestless = List.copyOf(guestless);
    }

    /** One with guests on all nodes. */
    public Blueprint(String name, List<String> nodes, String profile, Optional<URI> registryUrl, Optional<String> dataset, boolean secure) {
        this(name, nodes, profile, registryUrl, dataset, secure, List.of());
    }

    /** The same with these voters without guests. */
    public Blueprint withGuestless(List<GuestlessVoter> voters) {
        return new Blueprint(name, nodes, profile, registryUrl, dataset, secure, voters);
    }

    /** A cluster of so many nodes named a, b, c …, without a registry. */
    public static Blueprint of(int nodes, String profile) {
        List<String> names = IntStream.range(0, nodes).mapToObj(i -> String.valueOf((char) ('a' + i))).toList();
        return new Blueprint("holdfast", names, profile, Optional.empty(), Optional.empty(), false);
    }

    /** The same with access control, or without. */
    public Blueprint secured(boolean wanted) {
        return new Blueprint(name, nodes, profile, registryUrl, dataset, wanted, guestless);
    }

    /** The same with its volumes on ZFS. */
    public Blueprint on(String zfsDataset) {
        return new Blueprint(name, nodes, profile, registryUrl, Optional.of(zfsDataset), secure, guestless);
    }
}
