package dev.holdfast.core.state;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RulesVersion;
import java.util.List;
import java.util.Map;

/**
 * What {@link ClusterState} says of the cluster as a whole: one entity beside those of its nodes and guests. Which
 * of them changed by an input is all that has to be stored of it.
 *
 * @param settings null until the first settings record was read
 * @param suspended fewer than a majority of voters are live
 * @param frozen null unless the log is in doubt
 * @param coldStart null unless a cold start is in question or under way
 * @param epochs greatest epoch ever issued or seen; epochs are never reused
 * @param answered ids of the newest commands answered, oldest first
 * @param attention alerts and claims; null, as older schemas give it, stands for none
 * @param storage renamed guests and data to delete; null stands for none
 * @param rules the version of the rules that the log states; null before 0.4's
 */
public record ClusterView(
        ClusterSettings settings, boolean suspended, Frozen frozen, ColdStart coldStart, long epochs,
        List<String> answered, Attention attention, StorageState storage, Plans plans, RulesVersion rules) {

    public ClusterView {
        answered = List.copyOf(answered);
        attention = attention == null ? Attention.NONE : attention;
        storage = storage == null ? StorageState.NONE : storage;
        plans = plans == null ? Plans.NONE : plans;
    }

    public static ClusterView of(ClusterState state) {
        return new ClusterView(
                state.settings(), state.suspended(), state.frozen(), state.coldStart(), state.epochs(),
                state.answered(), state.attention(), state.storage(), state.plans(), state.rules());
    }

    /** The whole state, put together again from its entities. */
    public ClusterState with(Progress progress, Map<String, NodeState> nodes, Map<String, GuestState> guests) {
        return new ClusterState(
                settings, progress.nextOffset(), suspended, frozen, coldStart, epochs, progress.decisions(),
                answered, nodes, guests, attention, progress.clock(), storage, plans, rules);
    }
}
