package dev.holdfast.audit.why;

import dev.holdfast.audit.seek.DecisionIndex;
import dev.holdfast.audit.seek.IndexMismatch;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.audit.seek.SeekableJournal.Located;
import dev.holdfast.audit.seek.SparseFold;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Makes a {@link Why} from the index of decisions, one fold for the state, and a lookup of each decision it shows. */
public final class IndexedWhy implements Why.Lookup {

    private final SeekableJournal journal;
    private final DecisionIndex index;
    /** The decisions of the fold; the newest may not be in the index yet. */
    private final Map<Long, Told> folded = new TreeMap<>();

    private IndexedWhy(SeekableJournal journal, DecisionIndex index) {
        this.journal = journal;
        this.index = index;
    }

    /**
     * @param until later decisions are not known; {@link Instant#MAX} for all
     * @throws IndexMismatch also later, from the answers of the result
     */
    public static Why of(SeekableJournal journal, DecisionIndex index, Instant until) {
        IndexedWhy lookup = new IndexedWhy(journal, index);
        ClusterState state = Why.fold(journal.pastFrom(journal.checkpointBefore(until)), until, lookup.folded);
        long firstFolded = lookup.folded.keySet().stream().findFirst().orElse(state.decisions() + 1);
        if (index.last() < firstFolded - 1) {
            throw new IndexMismatch("cluster.events lacks decision " + (index.last() + 1));
        }
        List<Decision> decisions = new ArrayList<>(index.before(firstFolded));
        lookup.folded.values().forEach(told -> decisions.add(told.decision()));
        return new Why(decisions, state, lookup);
    }

    @Override
    public Told inChain(Decision decision) {
        if (folded.containsKey(decision.sequence())) {
            return folded.get(decision.sequence());
        }
        Located found = journal.locate(decision);
        return new Told(
                found.decided().entry(),
                found.input().recordedAt(),
                decision,
                index.settingsBefore(decision)
                        .map(settings -> settings.timing().profile())
                        .orElse(null),
                null,
                journal.body(found.input()).summary(),
                null);
    }

    /** Only the state before a fencing says how long the silence had to be. */
    @Override
    public Told asAnswer(Decision decision) {
        if (decision.event() instanceof NodeEvent.NodeFenced && !folded.containsKey(decision.sequence())) {
            SparseFold.run(
                    journal, new TreeSet<>(Set.of(decision.cause().logOffset())), 0, turn -> Why.tell(turn, folded));
        }
        return inChain(decision);
    }
}
