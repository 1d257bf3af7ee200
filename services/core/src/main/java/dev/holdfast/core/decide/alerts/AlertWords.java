package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.decide.alerts.AlertConditions.Symptom;
import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.health.BackupFindings;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The sentences of troubles and alerts. They are stored in decisions and a replay compares them: never reword them. */
final class AlertWords {

    private static final String WARNING = "Warning: ";
    private static final int MOST_LINES = 30;
    private static final int NAMED_IN_SUBJECT = 3;
    /** The clock of alerts may be ahead of the witnesses' by so much. */
    private static final Duration CLOCK_STEPS = Duration.ofSeconds(2);

    private AlertWords() {}

    static boolean isWarning(String says) {
        return says.startsWith(WARNING);
    }

    static String cluster(ClusterState state) {
        if (state.frozen() != null) {
            return "The cluster is frozen and starts nothing: " + state.frozen().reason();
        }
        return state.suspended()
                ? "The cluster starts and moves nothing: only " + state.liveVoters() + " of "
                        + state.settings().voters().size() + " voters are live"
                : WARNING + "the whole cluster was down, and not all voters are back";
    }

    static String node(ClusterState state, NodeState node) {
        // A warning, so that the node's loss is sent too if it follows.
        return OnPromises.of(state, node)
                        .map(promised -> WARNING + "node " + node.name() + " runs on promises: " + promised.cause())
                        .orElseGet(() -> "Node " + node.name() + " " + standing(node))
                + lastSpare(state, node);
    }

    static String longOff(ClusterState state, NodeState node) {
        return "Node " + node.name() + " is in maintenance, and has been off for an hour" + lastSpare(state, node);
    }

    static String longMaintenance(NodeState node) {
        return WARNING + "node " + node.name()
                + " has been in maintenance for a day, and takes no guests; end that with " + "'node maintenance off "
                + node.name() + "'";
    }

    private static String lastSpare(ClusterState state, NodeState node) {
        boolean isLastSpare = state.isVoter(node.name())
                && state.liveVoters() == Majority.of(state.settings().voters().size());
        return isLastSpare ? "; until it is back no other voter may fail" : "";
    }

    private static String standing(NodeState node) {
        return switch (node.liveness()) {
            case ABSENT -> "has not joined";
            case LIVE -> "has restarted";
            case SUSPECT -> "is silent";
            case LAPSED -> "lost its lease";
            case STOPPED -> "is stopped";
            case FENCED -> "is fenced";
        };
    }

    static String noGuard(NodeState node) {
        return "Node " + node.name() + " takes no guests: it has no guard";
    }

    static String disk(NodeState node, String says, boolean fails) {
        return (fails ? "Node " : WARNING + "node ") + node.name() + ": its " + says;
    }

    static String roomUse(NodeState node, RoomUse use) {
        return "On " + node.name() + ", " + use.says() + ": " + use.remedy(node.name());
    }

    static String guest(ClusterState state, GuestState guest) {
        String name = "Guest " + guest.name();
        return switch (guest.phase()) {
            case GuestPhase.Errored errored -> name + " is in error: " + errored.reason();
            case GuestPhase.Running running -> name + running(state, guest, running);
            default -> {
                if (!guest.isWanted()) {
                    yield name + " is not wanted running";
                }
                yield name
                        + (GuestFindings.isStuck(guest)
                                ? " waits: " + guest.waiting().reason()
                                : " does not run yet");
            }
        };
    }

    private static String running(ClusterState state, GuestState guest, GuestPhase.Running running) {
        NodeState node = state.node(running.runner().node());
        if (OnPromises.of(state, node).isPresent()) {
            return OnPromises.whyNotServing(state, guest)
                    .map(cause -> " does not serve on " + node.name() + ": " + cause.originalText())
                    .orElse(" runs on " + node.name() + " on promises");
        }
        if (!node.isLive()) {
            return " ran on " + node.name() + ", which is not live";
        }
        if (!running.answering()) {
            return " runs on " + node.name() + " and does not answer";
        }
        return " runs on " + node.name()
                + (GuestLinks.refusal(guest.spec(), node) == null
                        ? " and answers"
                        : " and is cut off from its clients");
    }

    static String warning(String says) {
        return WARNING + says;
    }

    static String keepsRestarting(GuestState guest) {
        return WARNING + "guest " + guest.name() + " keeps restarting";
    }

    static String refusedProbe(GuestState guest) {
        return WARNING + "guest " + guest.name() + " runs, but its probe is refused: "
                + guest.supervised().alive().detail();
    }

    static String disconnected(GuestState guest) {
        return WARNING + "guest " + guest.name() + " runs, but "
                + guest.supervised().disconnected();
    }

    static String replication(GuestState guest) {
        return "Guest " + guest.name() + " is not copied: "
                + (guest.replication().isPaused()
                        ? Claim.personOf(guest.replication().hold().who()) + " paused its replication"
                        : "its snapshots fail");
    }

    static String lateCopy(GuestState guest, String node) {
        return "Guest " + guest.name() + " has no new copy on " + node;
    }

    static String backups(GuestState guest, BackupFindings.Problem problem) {
        String name = guest.name();
        String target = guest.spec().backup().to();
        return switch (problem) {
            case PROOF_FAILED -> "A backup of guest " + name + " failed its test restore";
            case LATE -> "The backup of guest " + name + " is late";
            case TARGET_UNREACHABLE -> "Guest " + name + " is not backed up: target " + target + " does not answer";
            case TARGET_FULL -> "Guest " + name + " is not backed up: target " + target + " is full";
            case BACKUP_FAILED -> "The backup of guest " + name + " to target " + target + " fails";
            case DELETION_ALLOWED -> WARNING + "target " + target + " lets nodes delete the backups of guest " + name;
            case INCOMPLETE -> "The newest backup of guest " + name + " lacks files";
            case LONG_NOT_PROVEN -> WARNING + "no backup of guest " + name + " could be proven for a day";
            case COPY_FAILED -> "The off-site copy of target " + target + " has a problem";
            case COPY_LATE -> "The off-site copy of target " + target + " is late";
        };
    }

    /** The whole trouble in one sentence. */
    static String headline(ClusterState state, Trouble trouble, List<Symptom> present) {
        TroubleId id = trouble.id();
        if (id.kind() == TroubleId.Kind.NODE) {
            return node(state, state.node(id.name()));
        }
        if (id.kind() == TroubleId.Kind.COPIES && present.size() > 1) {
            return present.size() + " guests have no new copy on " + id.name();
        }
        return present.getFirst().says();
    }

    static AlertMessage message(
            ClusterState state, AlertMessage.Kind kind, List<Trouble> about, AlertConditions symptoms) {
        List<Trouble> troubles = about.stream()
                .sorted(Comparator.comparing(trouble -> trouble.id().kind()))
                .toList();
        List<TroubleId> ids = troubles.stream().map(Trouble::id).toList();
        List<String> lines = new ArrayList<>();
        String subject;
        if (kind == AlertMessage.Kind.TROUBLE) {
            subject = troubleSubject(state, ids);
            troubles.forEach(trouble -> lines.add(headline(state, trouble, symptoms.of(trouble.id())) + "."));
            troubles.forEach(trouble -> lines.addAll(promises(state, trouble)));
            ids.forEach(id -> state.attention()
                    .claim(id.subject())
                    .ifPresent(claim -> lines.add(Claim.personOf(claim.who()) + " works on " + claim.subject() + ".")));
            ids.forEach(id -> symptoms.of(id).forEach(symptom -> lines.add(symptom.says() + ".")));
        } else if (kind == AlertMessage.Kind.FAILOVER) {
            subject = failover(state, troubles, lines) + " after the loss of " + names(ids);
        } else {
            subject = "Over: trouble with " + names(ids);
            troubles.forEach(trouble -> lines.add(over(state, trouble)));
        }
        return new AlertMessage(Deliveries.nextId(state), kind, subject, body(lines), ids, null);
    }

    private static String troubleSubject(ClusterState state, List<TroubleId> ids) {
        TroubleId first = ids.getFirst();
        if (ids.size() > 1 || first.kind() != TroubleId.Kind.NODE) {
            return "Trouble with " + names(ids);
        }
        NodeState node = state.node(first.name());
        return "Node " + node.name() + " "
                + (OnPromises.of(state, node).isPresent() ? "runs on promises" : standing(node));
    }

    /** What follows for a node on promises. Its trouble is older than its silence if short spells have added up. */
    private static List<String> promises(ClusterState state, Trouble trouble) {
        NodeState node = state.node(trouble.id().name());
        Optional<OnPromises> promised =
                OnPromises.of(state, node).filter(_ -> trouble.id().kind() == TroubleId.Kind.NODE);
        if (promised.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        Duration before = state.clock().now().minus(trouble.since()).minus(OnPromises.silence(state, node));
        if (before.compareTo(CLOCK_STEPS) > 0) {
            lines.add(
                    "It has been silent several times in the last minutes. See logs/node.log on " + node.name() + ".");
        }
        if (promised.get().isKept()) {
            lines.add("Its guests run on, and " + promised.get().replication() + ". If it cannot be repaired soon: "
                    + promised.get().remedy() + ".");
        }
        Duration fencedIn = promised.get().fencedIn();
        if (fencedIn != null) {
            lines.add("Its guests run on. Unless it is back, they end and it is fenced within about "
                    + fencedIn.toSeconds() + " s.");
        }
        return lines;
    }

    /** Guests that do not answer stand first. */
    private static String failover(ClusterState state, List<Trouble> troubles, List<String> lines) {
        List<GuestState> guests = troubles.stream()
                .flatMap(trouble -> trouble.lostGuests().stream())
                .distinct()
                .map(state.guests()::get)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(GuestFindings::answers))
                .toList();
        troubles.forEach(
                trouble -> lines.add(node(state, state.node(trouble.id().name())) + "."));
        guests.forEach(guest -> lines.add(StoredText.masked(guest(state, guest)) + "."));
        long answering = guests.stream().filter(GuestFindings::answers).count();
        return answering + " of " + guests.size() + (guests.size() == 1 ? " guest answers" : " guests answer")
                + " again";
    }

    private static String over(ClusterState state, Trouble trouble) {
        TroubleId id = trouble.id();
        boolean isInMaintenance = id.subject().kind() == Subject.Kind.NODE
                && id.kind() != TroubleId.Kind.LONG_OFF
                && state.node(id.name()).maintenance();
        return (isInMaintenance
                        ? "Node " + id.name() + " is in maintenance now"
                        : "The trouble with " + id + " is over")
                + ", after " + StoredText.span(trouble.wellSince().minus(trouble.since())) + ". It was: "
                + trouble.says() + ".";
    }

    private static String names(List<TroubleId> ids) {
        List<String> named =
                ids.stream().limit(NAMED_IN_SUBJECT).map(TroubleId::toString).toList();
        return String.join(", ", named)
                + (ids.size() > named.size() ? " and " + (ids.size() - named.size()) + " more" : "");
    }

    private static String body(List<String> lines) {
        List<String> all = lines.stream().distinct().toList();
        List<String> shown = all.subList(0, Math.min(all.size(), MOST_LINES));
        return String.join("\n", shown)
                + (all.size() > shown.size() ? "\n... and " + (all.size() - shown.size()) + " more." : "")
                + "\n\n'holdfast status' shows the present state and what to do.";
    }
}
