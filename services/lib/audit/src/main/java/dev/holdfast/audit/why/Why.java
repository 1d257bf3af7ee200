package dev.holdfast.audit.why;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.membership.Silence;
import dev.holdfast.core.decide.placement.WhyNot;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.LastFailures;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Answers why, over what a journal tells up to a moment. */
public final class Why {

    /** A chain longer than that is no explanation. */
    private static final int LONGEST = 60;

    /** So much of a node's history stands before what answers. */
    private static final int BEFORE = 6;

    private final List<Decision> all;
    private final LastFailures failures = new LastFailures();
    private final ClusterState state;
    private final Lookup lookup;
    private final Aliases aliases;

    /** Adds to a decision what only the journal says of it. */
    interface Lookup {

        /** May leave out {@link Told#needed}. */
        Told inChain(Decision decision);

        default Told asAnswer(Decision decision) {
            return inChain(decision);
        }
    }

    /**
     * Reads the past.
     *
     * @param until what was decided later is not known; {@link Instant#MAX} for everything
     */
    public Why(Past past, Instant until) {
        Map<Long, Told> told = new TreeMap<>();
        ClusterState reached = fold(past, until, told);
        this(told.values().stream().map(Told::decision).toList(), reached, decision -> told.get(decision.sequence()));
    }

    /** @param all the decisions that led to the state, oldest first */
    Why(List<Decision> all, ClusterState state, Lookup lookup) {
        this.all = all;
        this.state = state;
        this.lookup = lookup;
        this.aliases = state.storage().names();
        all.forEach(decision -> failures.see(decision.event()));
    }

    /** Returns the state at that time, and puts the decisions up to it into the map by their numbers. */
    static ClusterState fold(Past past, Instant until, Map<Long, Told> told) {
        ClusterState state = ClusterState.EMPTY;
        while (past.hasNext() && !past.peek().recordedAt().isAfter(until)) {
            Past.Turn turn = past.next();
            tell(turn, told);
            state = turn.after();
        }
        return state;
    }

    static void tell(Past.Turn turn, Map<Long, Told> told) {
        turn.decisions().forEach(decided -> told.put(decided.decision().sequence(), told(turn, decided)));
    }

    private static Told told(Past.Turn turn, JournalDecision decided) {
        ClusterState before = turn.before();
        Duration needed = decided.decision().event() instanceof NodeEvent.NodeFenced fenced
                ? Silence.untilFenced(before, before.node(fenced.node()))
                : null;
        Duration onPromises = needed == null ? null : OnPromises.lasted(before, before.node(decided.decision().event().entity()));
        String profile = before.settings() == null ? null : before.settings().timing().profile();
        return new Told(
                decided.entry(), turn.recordedAt(), decided.decision(), profile, needed, turn.input().body().summary(), onPromises);
    }

    /** Names that can be asked about: guests, then nodes. */
    public List<String> names() {
        return Stream.concat(state.guests().keySet().stream().sorted(), state.nodes().keySet().stream()).distinct().toList();
    }

    /** The decision of that number; empty if it is not told of. */
    public Optional<Explanation> decision(long sequence) {
        return all.stream()
                .filter(decision -> decision.sequence() == sequence)
                .findFirst()
                .map(decision -> explained("decision " + sequence, decision, around(decision)));
    }

    /** The guest or node of that name, a guest first; empty if there is none. */
    public Optional<Explanation> named(String name) {
        if (state.guests().containsKey(name)) {
            return Optional.of(guest(state.guests().get(name)));
        }
        return nodeNamed(name);
    }

    /** The node of that name, even if a guest has the same; empty if there is none. */
    public Optional<Explanation> nodeNamed(String name) {
        boolean known = state.nodes().containsKey(name) || state.isVoter(name);
        return known ? Optional.of(node(name)) : Optional.empty();
    }

    /** Whether a guest and a node both have that name. */
    public boolean isAmbiguous(String name) {
        return state.guests().containsKey(name) && nodeNamed(name).isPresent();
    }

    // ---- nodes

    /** Its last fencing if there was one, since that is what is asked about; else whatever was last decided about it. */
    private Explanation node(String name) {
        List<Decision> about = all.stream().filter(decision -> isAboutNode(decision, name)).toList();
        Decision answer = about.stream()
                .filter(decision -> decision.event() instanceof NodeEvent.NodeFenced)
                .reduce((one, other) -> other)
                .orElse(about.isEmpty() ? null : about.getLast());
        List<Decision> chain = answer == null
                ? List.of()
                : inOrder(about.subList(Math.max(0, about.indexOf(answer) - BEFORE), about.size()), around(answer));
        return explanation(name, answer, chain, List.of(), standing(state.node(name)));
    }

    private static boolean isAboutNode(Decision decision, String name) {
        return decision.event() instanceof NodeEvent event && event.node().equals(name);
    }

    private String standing(NodeState node) {
        return node.name() + (node.incarnation() == null ? "" : "/" + node.incarnation()) + " is "
                + node.liveness().word()
                + OnPromises.of(state, node).map(promised -> ", and runs on promises: " + promised.cause()).orElse("")
                + (node.whyNoGuests() == null ? "" : "; it takes no guests: " + node.whyNoGuests());
    }

    // ---- guests

    /** From where it was last well, or from its beginning, to where it is now. */
    private Explanation guest(GuestState guest) {
        List<Decision> about = all.stream()
                .filter(decision -> isAboutGuest(decision, guest.spec().storageName()) && !isCopying(decision.event()))
                .toList();
        if (about.isEmpty()) {
            return new Explanation(guest.name(), null, List.of(), WhyNot.refusals(state, guest), standing(guest));
        }
        Decision answer = about.reversed().stream().filter(decision -> decides(decision.event())).findFirst().orElse(about.getLast());
        List<Decision> story = about.subList(beginOf(about), about.size());
        List<Decision> chain = inOrder(story, fencesBehind(story));
        return explanation(guest.name(), answer, chain, WhyNot.refusals(state, guest), standing(guest));
    }

    /** The story begins after the guest was last well before its last start. */
    private static int beginOf(List<Decision> about) {
        int start = 0;
        for (int i = 0; i < about.size(); i++) {
            if (about.get(i).event() instanceof GuestEvent.StartGuest) {
                start = i;
            }
        }
        for (int i = start - 1; i >= 0; i--) {
            Event event = about.get(i).event();
            if (event instanceof GuestEvent.GuestAnswering || event instanceof GuestEvent.GuestRecovered) {
                return i + 1;
            }
        }
        return 0;
    }

    private List<Decision> fencesBehind(List<Decision> chain) {
        Set<Long> inputs = new HashSet<>();
        chain.stream()
                .filter(decision -> decision.event() instanceof GuestEvent.RunnerDischarged)
                .forEach(decision -> inputs.add(decision.cause().logOffset()));
        return all.stream()
                .filter(decision -> decision.event() instanceof NodeEvent.NodeFenced
                        && inputs.contains(decision.cause().logOffset()))
                .flatMap(fence -> around(fence).stream().filter(decision -> decision.sequence() <= fence.sequence()))
                .toList();
    }

    /** Under whichever name the guest had then. */
    private boolean isAboutGuest(Decision decision, String storageName) {
        return decision.event() instanceof GuestEvent event && storageName(event.guest(), decision).equals(storageName);
    }

    private String storageName(String guest, Decision then) {
        return aliases.storageName(guest, then.sequence());
    }

    private static boolean isCopying(Event event) {
        return event instanceof GuestEvent.ReplicateNow || event instanceof GuestEvent.SetAside
                || event instanceof GuestEvent.DropAside || event instanceof GuestEvent.AsideDropped
                || event instanceof GuestEvent.PerformAction || event instanceof StorageEvent.SnapshotNamed
                || event instanceof StorageEvent.SnapshotReleased || event instanceof MirrorEvent.MirrorChanged
                || event instanceof GuestEvent.HoldReplication || event instanceof BackupEvent
                || event instanceof GuestEvent.DeleteVolume || event instanceof StorageEvent.DeletionAnswered;
    }

    private static boolean decides(Event event) {
        return event instanceof GuestEvent.StartGuest || event instanceof GuestEvent.StopGuest
                || event instanceof GuestEvent.PromoteReplica || event instanceof GuestEvent.GuestWaiting
                || event instanceof GuestEvent.GuestErrored;
    }

    private String standing(GuestState guest) {
        HealthFacts.Failure failure = failures.all().get(guest.name());
        String now = switch (guest.phase()) {
            case GuestPhase.Idle idle -> "does not run";
            case GuestPhase.Promoting promoting -> "is being promoted on " + promoting.node();
            case GuestPhase.Promoted promoted -> "is promoted on " + promoted.node();
            case GuestPhase.Starting starting -> "is being started on " + starting.runner().node();
            case GuestPhase.Running running when OnPromises.of(state, guest).isPresent() ->
                "runs on promises on " + running.runner().node() + ", which sends no heartbeats";
            case GuestPhase.Running running when !state.node(running.runner().node()).isLive() ->
                "ran on " + running.runner().node() + ", which is not live";
            case GuestPhase.Running running ->
                "runs on " + running.runner().node() + (running.answering() ? " and answers" : " and does not answer");
            case GuestPhase.Stopping stopping -> "is being stopped on " + stopping.runner().node();
            case GuestPhase.Handing handing -> "moves from " + handing.source() + " to " + handing.target();
            case GuestPhase.Errored errored -> "is in error until an operator clears it: "
                    + GuestFindings.because(errored.reason(), failure);
        };
        if (guest.waiting() != null) {
            return guest.name() + " " + now + "; it waits: " + GuestFindings.waiting(guest.waiting().reason(), failure);
        }
        boolean isSaid = failure == null || guest.phase() instanceof GuestPhase.Errored;
        return guest.name() + " " + now + (isSaid ? "" : "; it failed on " + failure.node() + ": " + failure.why());
    }

    // ---- chains

    private Explanation explained(String subject, Decision decision, List<Decision> chain) {
        String entity = decision.event().entity();
        GuestState guest = StorageNames.storedAs(state, storageName(entity, decision));
        return explanation(
                subject, decision, chain, List.of(),
                guest != null ? standing(guest) : state.nodes().containsKey(entity) ? standing(state.node(entity)) : "");
    }

    private Explanation explanation(
            String subject, Decision answer, List<Decision> chain, List<WhyNot.Refusal> refused, String standing) {
        Told main = answer == null ? null : lookup.asAnswer(answer);
        return new Explanation(subject, main, limited(chain).stream().map(lookup::inChain).toList(), refused, standing);
    }

    /** What led to a decision and what it led to, as far as decisions name each other. */
    private List<Decision> around(Decision decision) {
        List<Decision> chain = new ArrayList<>();
        if (decision.event() instanceof NodeEvent.NodeFenced fenced) {
            chain.addAll(silenceBefore(decision, fenced.node(), fenced.incarnation()));
            chain.addAll(CutChain.before(decision, fenced, all));
            chain.add(decision);
            Set<String> guests = new TreeSet<>();
            for (Decision later : all) {
                Event event = later.event();
                boolean same = later.cause().input().equals(decision.cause().input());
                if (later.sequence() > decision.sequence() && event instanceof GuestEvent.RunnerDischarged discharged && same) {
                    guests.add(discharged.guest());
                    chain.add(later);
                }
            }
            guests.forEach(guest -> chain.addAll(untilWell(decision, guest)));
        } else if (decision.event() instanceof NodeEvent.PromisesEnded ended) {
            chain.addAll(silenceBefore(decision, ended.node(), ended.incarnation()));
            chain.add(decision);
        } else if (decision.event() instanceof FenceEvent event) {
            chain.addAll(CutChain.around(decision, event, all));
        } else if (decision.event() instanceof BackupEvent) {
            chain.addAll(BackupChain.around(decision, all));
        } else if (decision.event() instanceof GuestEvent guest) {
            chain.add(decision);
            chain.addAll(untilWell(decision, guest.guest()));
        } else {
            chain.addAll(AlertChain.around(decision, all));
        }
        chain.sort(Comparator.comparing(Decision::sequence));
        return chain.stream().distinct().toList();
    }

    /** The last suspicion of that incarnation, and the end of its promises if that followed. */
    private List<Decision> silenceBefore(Decision end, String node, Incarnation incarnation) {
        List<Decision> silence = new ArrayList<>();
        for (Decision decision : all) {
            if (decision.sequence() >= end.sequence() || !isAboutNode(decision, node)) {
                continue;
            }
            if (decision.event() instanceof NodeEvent.NodeSuspected suspected && suspected.incarnation().equals(incarnation)) {
                silence.clear();
                silence.add(decision);
            } else if (decision.event() instanceof NodeEvent.PromisesEnded ended && ended.incarnation().equals(incarnation)
                    || decision.event() instanceof NodeEvent.PromisesRestored restored && restored.incarnation().equals(incarnation)) {
                silence.add(decision);
            }
        }
        return silence;
    }

    private List<Decision> untilWell(Decision from, String guest) {
        List<Decision> chain = new ArrayList<>();
        for (Decision decision : all) {
            Event event = decision.event();
            if (decision.sequence() > from.sequence() && isAboutGuest(decision, storageName(guest, from)) && !isCopying(event)) {
                chain.add(decision);
                if (event instanceof GuestEvent.GuestRecovered || event instanceof GuestEvent.GuestErrored) {
                    break;
                }
            }
        }
        return chain;
    }

    private static List<Decision> inOrder(List<Decision> some, List<Decision> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().sorted(Comparator.comparing(Decision::sequence)).toList();
    }

    /** The beginning and the end of what is too long to be read. */
    private static List<Decision> limited(List<Decision> chain) {
        if (chain.size() <= LONGEST) {
            return chain;
        }
        List<Decision> kept = new ArrayList<>(chain.subList(0, LONGEST / 2));
        kept.addAll(chain.subList(chain.size() - LONGEST / 2, chain.size()));
        return kept;
    }

    /** All decisions about the cluster as a whole that hold now, as a freeze. */
    public Optional<String> obstacle() {
        if (state.frozen() != null) {
            return Optional.of("the cluster is frozen: " + state.frozen().reason());
        }
        return state.suspended()
                ? Optional.of("decisions are suspended: fewer than a majority of voters are live")
                : Optional.empty();
    }
}
