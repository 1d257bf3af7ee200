package dev.holdfast.core.decide.balance;

import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The loads of the nodes that take guests, and the moves that would even them out. It decides nothing. */
public final class LoadBalance {

    /** A move must take a tenth off the imbalance. */
    private static final double WORTHWHILE = 0.9;

    /** One move, with the imbalance before and after it in percent. Guests that must run together with it follow. */
    public record Step(String guest, String from, String to, long before, long after) {

        public Reason cause() {
            return Reason.of(
                    "lowers-imbalance", "that lowers the imbalance of the load from %s % to %s %", before, after);
        }
    }

    private final ClusterState state;
    private final BalancePolicy policy;
    private final Map<String, Double> loads = new TreeMap<>();
    private final Set<String> settled = new HashSet<>();

    public LoadBalance(ClusterState state, BalancePolicy policy) {
        this.state = state;
        this.policy = policy;
        state.plans().hosts().keySet().stream()
                .filter(node -> state.isNode(node)
                        && !state.isGuestless(node)
                        && state.node(node).takesGuests())
                .forEach(node -> loads.put(
                        node, Candidates.share(state, node, state.load(node).demand())));
    }

    /** Of each node, in percent. */
    public Map<String, Long> loads() {
        Map<String, Long> percent = new TreeMap<>();
        loads.forEach((node, load) -> percent.put(node, Math.round(100 * load)));
        return percent;
    }

    /** The standard deviation of the loads, in percent of their mean. */
    public static double imbalance(Collection<Double> loads) {
        double sum = 0;
        double squares = 0;
        for (double load : loads) {
            sum += load;
            squares += load * load;
        }
        return sum <= 0 ? 0 : 100 * Math.sqrt(Math.max(0, loads.size() * squares / (sum * sum) - 1));
    }

    public long imbalance() {
        return Math.round(imbalance(loads.values()));
    }

    public boolean isUneven() {
        return imbalance() >= policy.threshold() && 100 * Collections.max(loads.values()) >= policy.above();
    }

    /** The best move, if one is worthwhile. From then on this supposes that it was made. */
    public Optional<Step> next() {
        long before = imbalance();
        Optional<Step> best = state.guests().values().stream()
                .filter(guest -> isUneven()
                        && Affinity.group(state, guest).stream()
                                .filter(member -> member == guest || member.isWanted())
                                .allMatch(this::mayMove))
                .flatMap(guest -> guest.replicas().keySet().stream()
                        .filter(node -> takes(guest, node))
                        .map(node -> new Step(
                                guest.name(),
                                Affinity.place(guest),
                                node,
                                before,
                                Math.round(imbalance(after(guest, node).values())))))
                .filter(step -> step.after() <= WORTHWHILE * before)
                .min(Comparator.comparingLong(Step::after));
        best.ifPresent(step -> suppose(state.guests().get(step.guest()), step.to()));
        return best;
    }

    private void suppose(GuestState guest, String to) {
        loads.putAll(after(guest, to));
        for (GuestState member : Affinity.group(state, guest)) {
            settled.add(member.name());
            Affinity.partners(state, member, NodeRules::apart).forEach(other -> settled.add(other.name()));
        }
    }

    private boolean mayMove(GuestState guest) {
        return !settled.contains(guest.name())
                && Corrections.mayMove(state, guest)
                && loads.containsKey(Affinity.place(guest))
                && guest.plan().home() == null
                && (policy.cold()
                        || Affinity.group(state, guest).size() == 1
                                && guest.mirror() != null
                                && guest.mirror().epoch() == guest.lastWriter().epoch());
    }

    private boolean takes(GuestState guest, String node) {
        String from = Affinity.place(guest);
        return loads.containsKey(node)
                && !node.equals(from)
                && Corrections.isReadyFor(state, guest, node)
                && Affinity.group(state, guest).stream()
                        .allMatch(member -> Candidates.rankOf(member, node) <= Candidates.rankOf(member, from)
                                && Affinity.brokenPreferences(state, member, node)
                                        <= Affinity.brokenPreferences(state, member, from));
    }

    private Map<String, Double> after(GuestState guest, String to) {
        Map<String, Double> next = new TreeMap<>(loads);
        for (GuestState member : Affinity.group(state, guest).stream()
                .filter(GuestState::isWanted)
                .toList()) {
            next.merge(
                    Affinity.place(member),
                    -Candidates.share(state, Affinity.place(member), member.demand()),
                    Double::sum);
            next.merge(to, Candidates.share(state, to, member.demand()), Double::sum);
        }
        return next;
    }
}
