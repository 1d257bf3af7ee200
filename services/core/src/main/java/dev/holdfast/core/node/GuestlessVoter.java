package dev.holdfast.core.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A voter that runs no guests and gets no replicas, such as a mini PC beside two servers. It votes, testifies and is fenced as any other.
 *
 * @param mayLead whether its machine was measured to be fast enough for the leading roles
 */
public record GuestlessVoter(String name, boolean mayLead) {
    /**
     * Why these cannot be the voters without guests; empty if they can. They stay a minority, so a majority always has a node for guests,
     * and low batteries on all other voters stop the cluster.
     */
    public static Optional<String> brokenRule(List<GuestlessVoter> all, List<String> voters) {
        List<String> names = names(all);
        if (!voters.containsAll(names) || Set.copyOf(names).size() != names.size()) {
            return Optional.of("must name only voters, each once; the voters are " + String.join(", ", voters));
        }
        return names.size() > voters.size() / 2
                ? Optional.of("may name at most %d of %d voters".formatted(voters.size() / 2, voters.size()))
                : Optional.empty();
    }

    public static List<String> names(List<GuestlessVoter> all) {
        return all.stream().map(GuestlessVoter::name).toList();
    }

    public static Optional<GuestlessVoter> find(List<GuestlessVoter> all, String node) {
        return all.stream().filter(voter -> voter.name().equals(node)).findFirst();
    }

    /** The list with that entry for the node, or with none, in the order of the names. */
    public static List<GuestlessVoter> with(List<GuestlessVoter> all, String node, Optional<GuestlessVoter> entry) {
        return Stream.concat(all.stream().filter(voter -> !voter.name().equals(node)), entry.stream())
                .sorted(Comparator.comparing(GuestlessVoter::name))
                .toList();
    }
}
