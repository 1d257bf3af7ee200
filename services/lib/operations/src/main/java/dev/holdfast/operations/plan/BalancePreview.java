package dev.holdfast.operations.plan;

import dev.holdfast.core.decide.balance.LoadBalance;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What balancing would do now.
 *
 * @param loads of each node, in percent
 * @param lines all of it for people
 */
public record BalancePreview(
        boolean isOn, Map<String, Long> loads, long imbalance, List<LoadBalance.Step> steps, List<String> lines) {

    /** The one in force, else the default. */
    public static BalancePolicy policyOf(ClusterState state) {
        return state.plans().balancing() == null
                ? BalancePolicy.DEFAULT
                : state.plans().balancing().policy();
    }

    public static BalancePreview of(ClusterState state, BalancePolicy policy) {
        LoadBalance load = new LoadBalance(state, policy);
        boolean isOn = state.plans().balancing() != null;
        Map<String, Long> loads = load.loads();
        long imbalance = load.imbalance();
        List<String> lines =
                new ArrayList<>(List.of("Balancing is " + (isOn ? "on" : "off") + ". Policy: " + policy + "."));
        loads.forEach((node, percent) -> lines.add("  " + node + ": load " + percent + " %"));
        List<LoadBalance.Step> steps = Stream.generate(load::next)
                .takeWhile(Optional::isPresent)
                .limit(policy.limit())
                .map(Optional::get)
                .toList();
        steps.forEach(step -> lines.add(step.guest() + " would move from " + step.from() + " to " + step.to()
                + ", because " + step.cause().text() + "."));
        if (steps.isEmpty()) {
            lines.add("Nothing would move: the imbalance is " + imbalance + " %, "
                    + (load.isUneven()
                            ? "but no move that is allowed lowers it by a tenth."
                            : "and the policy is not met."));
        }
        return new BalancePreview(isOn, loads, imbalance, steps, List.copyOf(lines));
    }
}
