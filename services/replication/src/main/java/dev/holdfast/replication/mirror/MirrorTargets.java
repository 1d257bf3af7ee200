package dev.holdfast.replication.mirror;

import dev.holdfast.core.mirror.MirrorChoice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the node for the mirror of one run, and leaves one alone for a while that has failed. For one thread. */
final class MirrorTargets {
    private static final Duration LONGEST_REST = Duration.ofMinutes(5);

    private record Rest(Incarnation of, Duration length, Duration until) {}

    private final MirrorNode node;
    private final String owner;
    private final RunSnapshots snapshots;
    private final Map<String, Rest> rests = new HashMap<>();

    MirrorTargets(MirrorNode node, String owner, RunSnapshots snapshots) {
        this.node = node;
        this.owner = owner;
        this.snapshots = snapshots;
    }

    List<NodeState> possible(GuestState guest) {
        return MirrorChoice.ranked(guest, owner, node.peers().nodes().get(), guests());
    }

    /** Not before it has a replica of this run: the write log would grow all through a first copy. */
    Optional<NodeState> next(GuestState guest) {
        return possible(guest).stream()
                .filter(each -> guest.openMigration().isPresent()
                        || each.isLive() && !rests(each) && snapshots.failures(each.name()) == 0)
                .findFirst()
                .filter(best -> guest.openMigration().isPresent()
                        || snapshots.arrived(best.name()).isPresent());
    }

    /** Whether the mirror is better ended there. */
    boolean shouldLeave(GuestState guest, String present) {
        return possible(guest).stream()
                .filter(each -> each.name().equals(present))
                .findFirst()
                .map(there -> !MirrorChoice.couldStart(guest, there, guests())
                        && next(guest)
                                .filter(other -> MirrorChoice.couldStart(guest, other, guests()))
                                .isPresent())
                .orElse(true);
    }

    /** Each failure holds the machine's writes for a moment, so the rests double. */
    void failed(String name, Incarnation incarnation) {
        Duration now = node.clock().get();
        Rest last = rests.get(name);
        boolean again = last != null
                && last.of().equals(incarnation)
                && now.compareTo(last.until().plus(LONGEST_REST)) < 0;
        Duration length =
                again ? Collections.min(List.of(last.length().multipliedBy(2), LONGEST_REST)) : Duration.ofSeconds(2);
        rests.put(name, new Rest(incarnation, length, now.plus(length)));
    }

    /** Why a mirror that is wanted has to leave its node. */
    String whyLeaves() {
        return node.peers().nodes().get().stream().anyMatch(NodeState::isDisarmed)
                ? "the cluster is disarmed"
                : "it leaves that node";
    }

    private Collection<GuestState> guests() {
        return node.peers().guests().get();
    }

    private boolean rests(NodeState target) {
        Rest rest = rests.get(target.name());
        return rest != null
                && rest.of().equals(target.incarnation())
                && node.clock().get().compareTo(rest.until()) < 0;
    }
}
