package dev.holdfast.console.history;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.history.History;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.page.Times;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.overview.PastOverview;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Folds the journal up to a moment as {@code status --at} does, and finds the decisions around it. For one run. */
final class MomentFold {

    static final int MOST_EVENTS = 200;

    /** A later decision that is further away is looked up in the index. */
    private static final int TURNS_AHEAD = 2_000;

    private final Instant moment;
    private final Deque<Occurrence> events = new ArrayDeque<>();
    /** The latest time of any turn so far. The clocks of nodes differ, and a fold stops at the first later one. */
    private Instant reached = Instant.EPOCH;

    private Instant earlier;

    private MomentFold(Instant moment) {
        this.moment = moment;
    }

    /** @param present supplies the events before the fold, as far as it has them */
    static Moment at(JournalSource source, Instant moment, Reading present) {
        return new MomentFold(moment).fold(source, present);
    }

    private Moment fold(JournalSource source, Reading present) {
        Past past = source.past(moment);
        refuseIfBefore(past);
        Past.Turn first = past.peek();
        long decidedBefore = first.before().decisions();
        PastOverview folded = PastOverview.at(past, moment, this::take);
        if (reached.equals(Instant.EPOCH)) {
            refuseIfBefore(past);
        }
        long decided = folded.overview().state().decisions();
        History history = source.history(note -> {});
        if (earlier == null) {
            earlier = history.timeOfLast(news(each -> each.sequence() <= decidedBefore))
                    .filter(moment::isAfter)
                    .orElse(null);
        }
        Instant later = laterNearby(past)
                .or(() -> past.hasNext()
                        ? history.timeOfFirst(news(each -> each.sequence() > decided))
                        : Optional.empty())
                .filter(moment::isBefore)
                .orElse(null);
        List<Occurrence> shown = Stream.concat(events.stream(), before(first, present))
                .limit(MOST_EVENTS)
                .toList();
        return new Moment(moment, folded.overview(), folded.entry(), shown, earlier, later);
    }

    private void refuseIfBefore(Past past) {
        if (!past.hasNext()) {
            throw Failure.badInput("The journal is empty or has no retained checkpoint.");
        }
        if (past.peek().recordedAt().isAfter(moment)) {
            throw Failure.badInput("The journal starts at "
                    + Times.full(past.peek().recordedAt()) + ". Choose a later time than " + Times.full(moment) + ".");
        }
    }

    private void take(Past.Turn turn) {
        reach(turn);
        if (turn.input().body() instanceof OperatorCommand command) {
            events.addFirst(new Occurrence.Asked(turn.recordedAt(), turn.entry(), command));
        }
        for (JournalDecision each : turn.decisions()) {
            if (News.is(each.decision())) {
                events.addFirst(new Occurrence.Decided(turn.recordedAt(), each.entry(), each.decision()));
                earlier = reached.isBefore(moment) && reached.isAfter(Instant.EPOCH) ? reached : earlier;
            }
        }
        while (events.size() > MOST_EVENTS) {
            events.removeLast();
        }
    }

    private void reach(Past.Turn turn) {
        reached = turn.recordedAt().isAfter(reached) ? turn.recordedAt() : reached;
    }

    private Optional<Instant> laterNearby(Past past) {
        for (int turns = 0; turns < TURNS_AHEAD && past.hasNext(); turns++) {
            Past.Turn turn = past.next();
            reach(turn);
            if (turn.decisions().stream().anyMatch(each -> News.is(each.decision()))) {
                return Optional.of(reached);
            }
        }
        return Optional.empty();
    }

    private static Predicate<Decision> news(Predicate<Decision> wanted) {
        return wanted.and(News::is);
    }

    private static Stream<Occurrence> before(Past.Turn first, Reading present) {
        return present.events().stream().filter(News::is).filter(event -> switch (event) {
            case Occurrence.Decided decided ->
                decided.decision().sequence() <= first.before().decisions();
            case Occurrence.Asked asked -> asked.at().isBefore(first.recordedAt());
        });
    }
}
