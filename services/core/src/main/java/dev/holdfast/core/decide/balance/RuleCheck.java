package dev.holdfast.core.decide.balance;

import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.reason.Reason;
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
    public Reason refusal() {
        if (guest.spec().namedGuests().contains(guest.name())) {
            return Reason.of(
                    "names-itself", "%s names itself in its order or its rules; remove that name", guest.name());
        }
        if (!Collections.disjoint(
                guest.spec().namedGuests(), state.storage().renames().values())) {
            return Reason.of("named-guest-renaming", "a guest that it names is being renamed; ask again in a moment");
        }
        if (guest.spec().namedGuests().isEmpty()
                && state.guestsNaming(guest.name()).isEmpty()) {
            return null;
        }
        return circle(guest, new HashSet<>())
                .map(path -> Reason.of("order-circle", "the start order is a circle: %s; remove one of these", path))
                .or(this::absence)
                .or(this::contradiction)
                .or(this::shortage)
                .orElse(null);
    }

    /** The answer for a guest that is declared, with what cannot be met at present. */
    public static Reason declared(ClusterState state, GuestState guest) {
        List<String> unknown = guest.spec().namedGuests().stream()
                .filter(name -> !state.guests().containsKey(name))
                .toList();
        Reason broken = guest.phase() instanceof GuestPhase.Running running
                ? Affinity.broken(state, guest, running.runner().node())
                : null;
        return Reason.of(
                        "guest-declared",
                        "saved the specification of %s%s%s",
                        guest.name(),
                        unknown.isEmpty()
                                ? ""
                                : Reason.of(
                                        "names-unknown-guests",
                                        "; it names %s, and there is no such guest yet",
                                        String.join(", ", unknown)),
                        broken == null ? "" : Reason.of("rule-moves-guest", "; %s, so a guest will move", broken))
                .formerly("%s is declared%s%s");
    }

    private Optional<Reason> circle(GuestState from, Set<String> seen) {
        for (String name : from.spec().predecessors()) {
            Optional<Reason> rest = name.equals(guest.name())
                    ? Optional.of(Reason.of("guest", "%s", name))
                    : Optional.ofNullable(state.guests().get(name))
                            .filter(_ -> seen.add(name))
                            .flatMap(next -> circle(next, seen));
            if (rest.isPresent()) {
                return Optional.of(Reason.of("ordered-after", "%s after %s", from.name(), rest.get()));
            }
        }
        return Optional.empty();
    }

    /** A slip in a name must not stop a guest that is well. */
    private Optional<Reason> absence() {
        return guest.spec().requires().stream()
                .filter(name -> known != null
                        && !known.runners().isEmpty()
                        && !known.spec().requires().contains(name))
                .filter(name -> !(state.guests().get(name) instanceof GuestState other && GuestFindings.answers(other)))
                .findFirst()
                .map(name -> Reason.of(
                        "required-guest-silent",
                        "requires names %s, which does not answer, so %s would stop; start that first",
                        name,
                        guest.name()));
    }

    private Optional<Reason> contradiction() {
        List<GuestState> group = Affinity.group(state, guest);
        List<String> names = group.stream().map(GuestState::name).toList();
        return contradiction(group, names)
                .map(why -> Reason.of(
                        "together-impossible", "rule together binds %s, but %s", String.join(", ", names), why));
    }

    private Optional<Reason> contradiction(List<GuestState> group, List<String> names) {
        if (group.size() > LARGEST_GROUP) {
            return Optional.of(Reason.of("group-too-large", "the limit is %s guests", LARGEST_GROUP));
        }
        if (group.stream()
                        .map(member -> member.spec().nodes())
                        .filter(NodeRules::failback)
                        .map(NodeRules::preferred)
                        .distinct()
                        .count()
                > 1) {
            return Optional.of(Reason.of(
                    "failback-differs", "they fail back to different nodes; give them the same nodes.preferred"));
        }
        if (nodesOf(group).isEmpty()) {
            return Optional.of(Reason.of(
                    "no-common-node",
                    "no node is allowed for all of them; change nodes.allowed or replication.targets"));
        }
        return apartFrom(group)
                .filter(other -> names.contains(other.name()))
                .findFirst()
                .map(other -> Reason.of(
                        "together-and-apart", "rule apart keeps %s from one of them; remove one rule", other.name()));
    }

    /** Whether its group and those that it must avoid find no nodes even while all nodes are up. */
    private Optional<Reason> shortage() {
        List<GuestState> all = Stream.concat(Stream.of(guest), apartFrom(Affinity.group(state, guest)))
                .distinct()
                .toList();
        return fit(all, Map.of())
                ? Optional.empty()
                : Optional.of(Reason.of(
                        "too-few-nodes",
                        "rule apart needs more nodes than are allowed for %s; use nodes.preferApart, or allow more nodes",
                        all.stream().map(GuestState::name).collect(Collectors.joining(", "))));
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
        return state.settings().nodesForGuests().stream()
                .filter(node -> group.stream().allMatch(member -> member.allows(node)))
                .toList();
    }
}
