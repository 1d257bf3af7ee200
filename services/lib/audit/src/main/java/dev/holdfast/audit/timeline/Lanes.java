package dev.holdfast.audit.timeline;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lanes of nodes and guests between two moments. Time is the wall clock of whoever wrote the records that were decided
 * on, made to go forward: for people only.
 *
 * @param from first moment shown
 * @param to last moment shown
 * @param lanes nodes first, then guests, each by name
 * @param marks what was decided, in order
 */
public record Lanes(Instant from, Instant to, List<Lane> lanes, List<Mark> marks) {

    /** How a span looks and what it means. */
    public enum Kind {
        /** A node beats, or a guest answers. */
        WELL,
        /** A node is suspect, or a guest is on its way or does not answer. */
        UNCERTAIN,
        /** A node is fenced or lapsed, or a guest that should run does not. */
        DOWN,
        /** Stopped in an orderly way, or not there. */
        OFF
    }

    /** A time during which nothing changed in a lane. */
    public record Span(Instant from, Instant to, Kind kind, String says) {}

    /** The spans of one node or guest, in order. */
    public record Lane(String name, boolean guest, List<Span> spans) {}

    /**
     * One decision.
     *
     * @param entity the node or guest it is about, or {@code cluster}
     */
    public record Mark(Instant at, long sequence, long entry, String entity, String rule, String summary) {}

    /** Reads a past. */
    public static Lanes of(Past past, Instant from, Instant to, Predicate<String> wanted) {
        Reading reading = new Reading(from, to, wanted);
        while (past.hasNext() && !past.peek().recordedAt().isAfter(to)) {
            reading.take(past.next());
        }
        return reading.done();
    }

    /** Whether a decision is more than routine. */
    public static boolean isNews(Event event) {
        return !(event instanceof ClusterEvent.RecordRefused) && !(event instanceof NodeEvent.BeatRefused)
                && !(event instanceof GuestEvent.ReplicateNow)
                && !(event instanceof BackupEvent.MakeBackup) && !(event instanceof BackupEvent.ProveBackup);
    }

    /** The lanes between two moments, without those that have nothing there. */
    public Lanes between(Instant first, Instant last) {
        Instant end = to.isBefore(last) ? to : last;
        Instant begin = Reading.later(from, first).isAfter(end) ? end : Reading.later(from, first);
        List<Lane> cut = lanes.stream()
                .map(lane -> new Lane(lane.name(), lane.guest(), lane.spans().stream()
                        .filter(span -> span.to().isAfter(begin) && !span.from().isAfter(end))
                        .map(span -> new Span(
                                Reading.later(span.from(), begin), span.to().isAfter(end) ? end : span.to(),
                                span.kind(), span.says()))
                        .toList()))
                .filter(lane -> !lane.spans().isEmpty())
                .toList();
        return new Lanes(begin, end, cut, marks.stream()
                .filter(mark -> !mark.at().isBefore(begin) && !mark.at().isAfter(end))
                .toList());
    }

    /** What is known while reading. For one thread. */
    public static final class Reading {

        private static final String REMOVED = "removed";
        private static final String ON_PROMISES = ", on promises";

        private final Instant from;
        private final Instant to;
        private final Predicate<String> wanted;
        private final Map<String, List<Span>> nodes = new TreeMap<>();
        private final Map<String, List<Span>> guests = new TreeMap<>();
        private final Map<String, Span> open = new LinkedHashMap<>();
        private final List<Mark> marks = new ArrayList<>();
        /** The guests as last drawn. Most turns change no guest and no node's lane. */
        private final Map<String, GuestState> drawn = new HashMap<>();
        private Set<String> live = Set.of();
        private Set<String> onPromises = Set.of();
        private Instant begun;
        private Instant now = Instant.EPOCH;

        public Reading(Instant from, Instant to, Predicate<String> wanted) {
            this.from = from;
            this.to = to;
            this.wanted = wanted;
        }

        /** Goes on with the next turn of a past. */
        public void take(Past.Turn turn) {
            now = turn.recordedAt().isAfter(now) ? turn.recordedAt() : now;
            for (JournalDecision decided : turn.decisions()) {
                if (decided.decision().event() instanceof StorageEvent.GuestRenamed renamed) {
                    rename(renamed.from(), renamed.guest(), turn.after());
                }
            }
            if (now.isBefore(from)) {
                begun = from;
                states(turn.after());
                return;
            }
            begun = begun == null ? now : begun;
            for (JournalDecision decided : turn.decisions()) {
                mark(decided);
            }
            states(turn.after());
        }

        /** Its lane goes on under the new name. So lanes and marks are kept of all guests, and chosen at the end. */
        private void rename(String before, String name, ClusterState state) {
            if (guests.containsKey(before)) {
                guests.put(name, guests.remove(before));
                open.put("guest/" + name, open.remove("guest/" + before));
                drawn.remove(before);
            }
            if (!state.isNode(before)) {
                marks.replaceAll(mark -> mark.entity().equals(before)
                        ? new Mark(mark.at(), mark.sequence(), mark.entry(), name, mark.rule(), mark.summary())
                        : mark);
            }
        }

        private Lanes chosen(Instant end, List<Lane> lanes) {
            return new Lanes(
                    begun == null ? now : begun, end, lanes.stream().filter(lane -> wanted.test(lane.name())).toList(),
                    marks.stream().filter(mark -> wanted.test(mark.entity()) || mark.entity().equals("cluster")).toList());
        }

        private void mark(JournalDecision decided) {
            Event event = decided.decision().event();
            String entity = event.entity();
            if (isNews(event)) {
                marks.add(new Mark(
                        now, decided.decision().sequence(), decided.entry(), entity,
                        decided.decision().cause().rule().name(), event.summary()));
            }
        }

        private void states(ClusterState state) {
            Set<String> promisedNow = state.nodes().values().stream()
                    .filter(node -> OnPromises.of(state, node).isPresent()).map(NodeState::name).collect(Collectors.toSet());
            state.nodes().values().stream().filter(node -> wanted.test(node.name())).forEach(node -> span(
                    nodes, "node/", node.name(), kind(node), says(node) + (promisedNow.contains(node.name()) ? ON_PROMISES : "")));
            Set<String> liveNow = state.nodes().values().stream()
                    .filter(NodeState::isLive).map(NodeState::name).collect(Collectors.toSet());
            if (!liveNow.equals(live) || !promisedNow.equals(onPromises)) {
                live = liveNow;
                onPromises = promisedNow;
                drawn.clear();
            }
            for (GuestState guest : state.guests().values()) {
                if (drawn.put(guest.name(), guest) != guest) {
                    span(guests, "guest/", guest.name(), kind(state, guest), says(state, guest));
                }
            }
            guests.keySet().stream()
                    .filter(name -> !state.guests().containsKey(name))
                    .forEach(name -> span(guests, "guest/", name, Kind.OFF, REMOVED));
        }

        private void span(Map<String, List<Span>> lanes, String prefix, String name, Kind kind, String says) {
            List<Span> spans = lanes.computeIfAbsent(name, unused -> new ArrayList<>());
            Span current = open.get(prefix + name);
            if (current != null && current.kind() == kind && current.says().equals(says)) {
                return;
            }
            close(spans, current);
            open.put(prefix + name, new Span(now, now, kind, says));
        }

        private void close(List<Span> spans, Span current) {
            Instant start = current == null ? null : later(current.from(), from);
            if (current != null && start.isBefore(now)) {
                spans.add(new Span(start, now, current.kind(), current.says()));
            }
        }

        private static Instant later(Instant one, Instant other) {
            return one.isAfter(other) ? one : other;
        }

        /** The lanes up to the last turn, with a state that began in that turn. Reading can go on. */
        public Lanes soFar() {
            List<Lane> lanes = new ArrayList<>();
            nodes.forEach((name, spans) -> lanes.add(new Lane(name, false, with(spans, open.get("node/" + name)))));
            guests.forEach((name, spans) -> lanes.add(new Lane(name, true, with(spans, open.get("guest/" + name)))));
            return chosen(now, lanes);
        }

        private List<Span> with(List<Span> closed, Span current) {
            List<Span> spans = new ArrayList<>(closed);
            spans.add(new Span(current.from(), now, current.kind(), current.says()));
            return spans;
        }

        /** Drops what is older than {@code age}, and all but the newest {@code most} marks and spans of a lane. */
        public void forget(Duration age, int most) {
            Instant before = now.minus(age);
            Stream.concat(nodes.values().stream(), guests.values().stream()).forEach(spans -> {
                spans.removeIf(span -> span.to().isBefore(before));
                spans.subList(0, Math.max(0, spans.size() - most)).clear();
            });
            marks.subList(0, Math.max(0, marks.size() - most)).clear();
            for (String name : List.copyOf(guests.keySet())) {
                if (guests.get(name).isEmpty() && open.get("guest/" + name).says().equals(REMOVED)) {
                    guests.remove(name);
                    open.remove("guest/" + name);
                    drawn.remove(name);
                }
            }
        }

        Lanes done() {
            List<Lane> lanes = new ArrayList<>();
            nodes.forEach((name, spans) -> lanes.add(lane("node/", name, false, spans)));
            guests.forEach((name, spans) -> lanes.add(lane("guest/", name, true, spans)));
            return chosen(now.isAfter(to) ? to : now, lanes);
        }

        private Lane lane(String prefix, String name, boolean guest, List<Span> spans) {
            close(spans, open.get(prefix + name));
            return new Lane(name, guest, List.copyOf(spans));
        }

        private static Kind kind(NodeState node) {
            return switch (node.liveness()) {
                case LIVE -> Kind.WELL;
                case SUSPECT -> Kind.UNCERTAIN;
                case FENCED, LAPSED -> Kind.DOWN;
                case STOPPED, ABSENT -> Kind.OFF;
            };
        }

        private static String says(NodeState node) {
            return node.liveness().word()
                    + (node.whyNoGuests() == null ? "" : ", " + node.whyNoGuests());
        }

        /** What runs on a node of which nothing is heard may be dead already. */
        private static Kind kind(ClusterState state, GuestState guest) {
            if (!guest.isWanted()) {
                return Kind.OFF;
            }
            return switch (guest.phase()) {
                case GuestPhase.Running running -> running.answering() && (isLive(state, running) || OnPromises.of(state, guest).isPresent())
                        ? Kind.WELL : Kind.UNCERTAIN;
                case GuestPhase.Idle _, GuestPhase.Errored _ -> Kind.DOWN;
                case GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Starting _, GuestPhase.Stopping _,
                        GuestPhase.Handing _ -> Kind.UNCERTAIN;
            };
        }

        private static boolean isLive(ClusterState state, GuestPhase.Running running) {
            return state.node(running.runner().node()).isLive();
        }

        private static String says(ClusterState state, GuestState guest) {
            return switch (guest.phase()) {
                case GuestPhase.Running running -> running.runner().node()
                        + (OnPromises.of(state, guest).isPresent() ? ON_PROMISES
                                : !isLive(state, running) ? ", which is not live" : running.answering() ? ""
                                : guest.awaitsProbeAfterMigration() ? ", migrated live, no probe answered yet" : ", no answer");
                case GuestPhase.Idle idle -> guest.waiting() == null ? "idle" : "waits: " + PlainReason.of(guest.waiting().reason());
                case GuestPhase.Errored errored -> "error: " + errored.reason();
                case GuestPhase.Promoting promoting -> "promoting on " + promoting.node();
                case GuestPhase.Promoted promoted -> "promoted on " + promoted.node();
                case GuestPhase.Starting starting -> "starting on " + starting.runner().node();
                case GuestPhase.Stopping stopping -> "stopping on " + stopping.runner().node();
                case GuestPhase.Handing handing -> handing.source() + " to " + handing.target();
            };
        }
    }
}
