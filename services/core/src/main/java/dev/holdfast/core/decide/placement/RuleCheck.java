package dev.holdfast.core.decide.placement;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a guest whose order or rules can never be met, and names what cannot be met at present. */
public final class RuleCheck {

    private static final int LARGEST_GROUP = 32;
    private static final int MOST_TRIES = 10_000;

    private final ClusterState state;
    private final GuestState guest;
    private final GuestState known;
    private int tries;

    /** Of the state as it would be with that specification. */
    public RuleCheck(ClusterState before, GuestSpec spec) {
        this.guest = GuestState.declared(spec);
        this.known = before.guests().get(spec.name());
        this.state = before.withGuest(guest);
    }

    /** Null if it is accepted. */
    public String refusal() {
        if (guest.spec().namedGuests().contains(guest.name())) {
            return guest.name() + " names itself in its order or its rules; remove that name";
        }
        if (!Collections.disjoint(
                guest.spec().namedGuests(), state.storage().renames().values())) {
            return "a guest that it names is being renamed; ask again in a moment";
        }
        if (guest.spec().namedGuests().isEmpty()
                && state.guestsNaming(guest.name()).isEmpty()) {
            return null;
        }
        return circle(guest, new HashSet<>())
                .map(path -> "the start order is a circle: " + path + "; remove one of these")
                .or(this::absence)
                .or(this::contradiction)
                .or(this::shortage)
                .orElse(null);
    }

    /** What to add to the answer for a guest that is declared; empty text for nothing. */
    public static String remarks(ClusterState state, GuestState guest) {
        List<String> unknown = guest.spec().namedGuests().stream()
                .filter(name -> !state.guests().containsKey(name))
                .toList();
        String broken = guest.phase() instanceof GuestPhase.Running running
                ? Affinity.broken(state, guest, running.runner().node())
                : null;
        return (unknown.isEmpty()
                        ? ""
                        : "; it names " + String.join(", ", unknown) + ", and there is no such guest yet")
                + (broken == null ? "" : "; " + broken + ", so a guest will move");
    }

    private Optional<String> circle(GuestState from, Set<String> seen) {
        for (String name : from.spec().predecessors()) {
            Optional<String> rest = name.equals(guest.name())
                    ? Optional.of(name)
                    : Optional.ofNullable(state.guests().get(name))
                            .filter(_ -> seen.add(name))
                            .flatMap(next -> circle(next, seen));
            if (rest.isPresent()) {
                return Optional.of(from.name() + " after " + rest.get());
            }
        }
        return Optional.empty();
    }

    /** A slip in a name must not stop a guest that is well. */
    private Optional<String> absence() {
        return guest.spec().requires().stream()
                .filter(name -> known != null
                        && !known.runners().isEmpty()
                        && !known.spec().requires().contains(name))
                .filter(name -> !(state.guests().get(name) instanceof GuestState other && GuestFindings.answers(other)))
                .findFirst()
                .map(name -> "requires names " + name + ", which does not answer, so " + guest.name()
                        + " would stop; start that first");
    }

    private Optional<String> contradiction() {
        List<GuestState> group = Affinity.group(state, guest);
        List<String> names = group.stream().map(GuestState::name).toList();
        String rule = "rule together binds " + String.join(", ", names) + ", but ";
        if (group.size() > LARGEST_GROUP) {
            return Optional.of(rule + "the limit is " + LARGEST_GROUP + " guests");
        }
        if (group.stream()
                        .map(member -> member.spec().nodes())
                        .filter(NodeRules::failback)
                        .map(NodeRules::preferred)
                        .distinct()
                        .count()
                > 1) {
            return Optional.of(rule + "they fail back to different nodes; give them the same nodes.preferred");
        }
        if (nodesOf(group).isEmpty()) {
            return Optional.of(
                    rule + "no node is allowed for all of them; change nodes.allowed or replication.targets");
        }
        return apartFrom(group)
                .filter(other -> names.contains(other.name()))
                .findFirst()
                .map(other -> rule + "rule apart keeps " + other.name() + " from one of them; remove one rule");
    }

    /** Whether its group and those that it must avoid find no nodes even while all nodes are up. */
    private Optional<String> shortage() {
        List<GuestState> all = Stream.concat(Stream.of(guest), apartFrom(Affinity.group(state, guest)))
                .distinct()
                .toList();
        return fit(all, Map.of())
                ? Optional.empty()
                : Optional.of("rule apart needs more nodes than are allowed for "
                        + all.stream().map(GuestState::name).collect(Collectors.joining(", "))
                        + "; use nodes.preferApart, or allow more nodes");
    }

    /** A search that takes too long counts as success: the guest then waits, and says why. */
    private boolean fit(List<GuestState> left, Map<String, String> placed) {
        if (left.isEmpty() || ++tries > MOST_TRIES) {
            return true;
        }
        List<GuestState> group = Affinity.group(state, left.getFirst());
        return nodesOf(group).stream()
                .filter(node -> apartFrom(group).noneMatch(other -> node.equals(placed.get(other.name()))))
                .anyMatch(node -> {
                    Map<String, String> next = new HashMap<>(placed);
                    group.forEach(member -> next.put(member.name(), node));
                    return fit(
                            left.stream()
                                    .filter(other -> !next.containsKey(other.name()))
                                    .toList(),
                            next);
                });
    }

    private Stream<GuestState> apartFrom(List<GuestState> group) {
        return group.stream().flatMap(member -> Affinity.partners(state, member, NodeRules::apart).stream());
    }

    private List<String> nodesOf(List<GuestState> group) {
        return state.settings().nodes().stream()
                .filter(node -> group.stream().allMatch(member -> member.spec().allows(node)))
                .toList();
    }
}
