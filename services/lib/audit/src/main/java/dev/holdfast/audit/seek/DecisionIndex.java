package dev.holdfast.audit.seek;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.Aliases;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The decisions of {@code cluster.events}, as an index to a journal: each names its tick. */
public final class DecisionIndex {

    private final List<Decision> all = new ArrayList<>();
    private final List<Decision> kept;

    /**
     * @param published the decisions on the topic in its order; one that is out of sequence is ignored
     * @param newest number of the newest decision to use; the journal must hold it
     * @throws IndexMismatch if decisions of the journal are missing, or cannot be searched by tick
     */
    public DecisionIndex(List<Decision> published, long newest, SeekableJournal journal) {
        for (Decision decision : published) {
            if (decision.sequence() <= newest && (all.isEmpty() || decision.sequence() == last() + 1)) {
                if (!all.isEmpty()
                        && decision.cause().logOffset() < all.getLast().cause().logOffset()) {
                    throw new IndexMismatch("the heartbeat log started again at a lower offset");
                }
                all.add(decision);
            }
        }
        if (last() < newest) {
            throw new IndexMismatch("cluster.events lacks decision " + (last() + 1));
        }
        long firstTick = journal.isWhole() ? Long.MIN_VALUE : journal.firstTick();
        kept = all.stream()
                .filter(decision -> decision.cause().logOffset() >= firstTick)
                .toList();
        if (!all.isEmpty() && all.getFirst().sequence() > 1 && kept.size() == all.size()) {
            throw new IndexMismatch("cluster.events lacks the decisions before "
                    + all.getFirst().sequence());
        }
    }

    /** Number of the newest decision; 0 for none. */
    public long last() {
        return all.isEmpty() ? 0 : all.getLast().sequence();
    }

    /** Which guest a name meant, and when. */
    public Aliases aliases() {
        return Aliases.of(all);
    }

    /** The decisions that the journal still holds, oldest first. */
    public List<Decision> kept() {
        return kept;
    }

    /** The kept decisions with a lower number, oldest first. */
    public List<Decision> before(long sequence) {
        return kept.subList(0, position(sequence));
    }

    /** The kept decisions with that number or a higher one, oldest first. */
    public List<Decision> from(long sequence) {
        return kept.subList(position(sequence), kept.size());
    }

    private int position(long sequence) {
        return kept.isEmpty() ? 0 : Math.clamp(sequence - kept.getFirst().sequence(), 0, kept.size());
    }

    /** The settings that were in force before the input that led to that decision. */
    public Optional<ClusterSettings> settingsBefore(Decision decision) {
        return all.reversed().stream()
                .filter(each -> each.sequence() < decision.sequence()
                        && !each.cause().input().equals(decision.cause().input()))
                .map(each -> each.event() instanceof ClusterEvent.SettingsApplied applied ? applied.settings() : null)
                .filter(Objects::nonNull)
                .findFirst();
    }
}
