package dev.holdfast.audit.receipt;

import dev.holdfast.audit.seek.DecisionIndex;
import dev.holdfast.audit.seek.IndexMismatch;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.audit.seek.SparseFold;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.encoding.journal.CheckpointPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes receipts from the parts of a journal that hold their outages. The index says where an outage ended, the state
 * there says where it began, and {@link Receipts} gets the turns around each decision in between.
 */
public final class IndexedReceipts {

    /** Outages that end within this many ticks are folded together. */
    private static final long TOGETHER = CheckpointPlan.HOURLY.entries();

    /** More ticks than pass between the announcement of a drill and the drill. */
    private static final long DRILL_WITHIN = 40_000;

    private final SeekableJournal journal;
    private final DecisionIndex index;

    public IndexedReceipts(SeekableJournal journal, DecisionIndex index) {
        this.journal = journal;
        this.index = index;
    }

    /** The newest of those whose last decision is wanted, oldest first. */
    public List<Receipt> newest(Predicate<Decision> wanted, int most) {
        return of(index.kept().reversed().stream()
                .filter(each -> each.event() instanceof GuestRecovered && wanted.test(each))
                .limit(most)
                .toList()
                .reversed());
    }

    /** As {@link Receipts#find}. */
    public Optional<Receipt> find(String subject) {
        Aliases aliases = index.aliases();
        Stream<Decision> ofGuest = index.kept().reversed().stream()
                .filter(each -> each.event() instanceof GuestRecovered over
                        && aliases.isSame(over.guest(), each.sequence(), subject))
                .limit(1);
        Stream<Decision> ofNumber = subject.matches("\\d{1,18}") ? mayHold(Long.parseLong(subject)) : Stream.empty();
        Stream<Decision> ends = Stream.concat(ofGuest, ofNumber).distinct();
        return Receipts.find(
                of(ends.sorted(Comparator.comparing(Decision::sequence)).toList()), subject, aliases);
    }

    private static Stream<Decision> recoveries(List<Decision> decisions, String guest) {
        return decisions.stream()
                .filter(each -> each.event() instanceof GuestRecovered over
                        && over.guest().equals(guest));
    }

    /** The ends of the outages that the decision may belong to. */
    private Stream<Decision> mayHold(long sequence) {
        List<Decision> later = index.from(sequence);
        if (later.isEmpty() || later.getFirst().sequence() != sequence) {
            return Stream.empty();
        }
        Decision decision = later.getFirst();
        if (decision.event() instanceof GuestRecovered) {
            return Stream.of(decision);
        }
        if (decision.event() instanceof GuestEvent.MoveBegun move) {
            List<Decision> moving = later.stream()
                    .skip(1)
                    .takeWhile(each -> !endsMove(each, move.guest()))
                    .toList();
            return Stream.concat(
                    recoveries(moving, move.guest()),
                    recoveries(index.from(sequence + 1 + moving.size()), move.guest())
                            .limit(1));
        }
        List<Decision> ends = new ArrayList<>();
        SparseFold.run(journal, new TreeSet<>(Set.of(tick(decision))), 0, turn -> {
            if (turn.before().decisions() < sequence && sequence <= turn.after().decisions()) {
                Stream.of(turn.before(), turn.after())
                        .flatMap(state -> state.guests().values().stream())
                        .filter(guest -> guest.outage() != null && mayConcern(decision.event(), guest.name()))
                        .forEach(guest ->
                                recoveries(later, guest.name()).limit(1).forEach(ends::add));
            }
        });
        if (isDrill(decision)) {
            later.stream()
                    .takeWhile(each -> tick(each) - tick(decision) <= DRILL_WITHIN)
                    .filter(each -> each.event() instanceof GuestEvent.RunnerDischarged)
                    .flatMap(lost -> recoveries(
                                    index.from(lost.sequence()), lost.event().entity())
                            .limit(1))
                    .forEach(ends::add);
        }
        return ends.stream();
    }

    private List<Receipt> of(List<Decision> ends) {
        List<Receipt> receipts = new ArrayList<>();
        for (int first = 0, next = 0; first < ends.size(); first = next) {
            while (next < ends.size() && tick(ends.get(next)) - tick(ends.get(first)) <= TOGETHER) {
                next++;
            }
            receipts.addAll(together(ends.subList(first, next)));
        }
        return receipts;
    }

    private List<Receipt> together(List<Decision> ends) {
        Map<Decision, Long> beginnings = beginnings(ends);
        NavigableSet<Long> ticks = new TreeSet<>();
        beginnings.forEach((end, begun) -> ticks.addAll(ticksOf(end, begun)));
        Receipts receipts = new Receipts();
        long[] folded = {0};
        SparseFold.run(journal, ticks, Supplements.NEAR, turn -> {
            if (turn.before().decisions() > folded[0]) {
                index.from(folded[0] + 1).stream()
                        .takeWhile(each -> each.sequence() <= turn.before().decisions())
                        .forEach(each -> receipts.skip(each.event()));
            }
            folded[0] = turn.after().decisions();
            receipts.take(turn);
        });
        Supplements supplements = new Supplements(journal, index);
        List<Receipt> found = receipts.all().stream()
                .filter(receipt -> beginnings.containsKey(receipt.recovered().decision()))
                .map(receipt -> supplements.added(receipt, receipts.lastBeat(receipt.from())))
                .toList();
        if (found.size() != beginnings.size()) {
            throw new IndexMismatch("the outage that ends with decision "
                    + ends.getLast().sequence() + ", or one just before it, is not at its place in the journal");
        }
        return found;
    }

    /** The tick at which each outage began. One that ended before the first checkpoint that is kept has none. */
    private Map<Decision, Long> beginnings(List<Decision> ends) {
        Map<Decision, Long> beginnings = new HashMap<>();
        NavigableSet<Long> ticks =
                new TreeSet<>(ends.stream().map(IndexedReceipts::tick).toList());
        SparseFold.run(
                journal,
                ticks,
                0,
                turn -> turn.decisions().stream()
                        .map(JournalDecision::decision)
                        .filter(ends::contains)
                        .forEach(end -> {
                            GuestState guest =
                                    turn.before().guests().get(end.event().entity());
                            if (guest != null && guest.outage() != null) {
                                beginnings.put(end, guest.outage().since().since());
                            }
                        }));
        for (Decision end : ends) {
            if (!beginnings.containsKey(end) && canBeFolded(end)) {
                throw new IndexMismatch("decision " + end.sequence() + " is not at its place in the journal");
            }
        }
        return beginnings;
    }

    private boolean canBeFolded(Decision decision) {
        return journal.isWhole()
                || journal.checkpointBetween(
                                journal.begin(), journal.locate(decision).inputOffset())
                        .isPresent();
    }

    /** The ticks of an outage, of the move that led to it, and of the drills announced before either. */
    private List<Long> ticksOf(Decision end, long begun) {
        String guest = end.event().entity();
        List<Decision> earlier = index.before(end.sequence() + 1).reversed();
        long asked = earlier.stream()
                .filter(each -> tick(each) <= begun && endsMove(each, guest))
                .findFirst()
                .filter(each -> each.event() instanceof GuestEvent.MoveBegun)
                .map(IndexedReceipts::tick)
                .orElse(begun);
        List<Long> ticks = new ArrayList<>(List.of(begun));
        List<Decision> during =
                earlier.stream().takeWhile(each -> tick(each) >= asked).toList();
        during.stream()
                .filter(each ->
                        mayConcern(each.event(), guest) || tick(each) <= begun + Supplements.NEAR && isDrill(each))
                .forEach(each -> ticks.add(tick(each)));
        Instant tooOld = time(during.getLast()).minus(Receipts.DRILL_WITHIN);
        earlier.stream()
                .skip(during.size())
                .takeWhile(each -> tick(each) >= asked - DRILL_WITHIN)
                .filter(IndexedReceipts::isAccepted)
                .takeWhile(each -> !time(each).isBefore(tooOld))
                .filter(this::isDrill)
                .forEach(each -> ticks.add(tick(each)));
        return ticks;
    }

    private Instant time(Decision decision) {
        return journal.locate(decision).input().recordedAt();
    }

    private static boolean isAccepted(Decision decision) {
        return decision.event() instanceof ClusterEvent.CommandAnswered answer && answer.accepted();
    }

    private boolean isDrill(Decision decision) {
        return isAccepted(decision)
                && journal.body(journal.locate(decision).input()) instanceof OperatorCommand command
                && (command.request() instanceof OperatorCommand.DrillNode
                        || command.request() instanceof OperatorCommand.DrillGuest);
    }

    /** A new move ends the one before it. */
    private static boolean endsMove(Decision decision, String guest) {
        return (decision.event() instanceof GuestEvent.MoveBegun || decision.event() instanceof GuestEvent.MoveEnded)
                && decision.event().entity().equals(guest);
    }

    /** Whichever node the guest ran on. */
    private static boolean mayConcern(Event event, String guest) {
        return Receipts.concerns(event, guest, node -> true);
    }

    private static long tick(Decision decision) {
        return decision.cause().logOffset();
    }
}
