package dev.holdfast.console.page;

import dev.holdfast.core.decide.balance.LoadBalance;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.plan.BalancePreview;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** How planned work stands. */
final class WorkPanel {

    private WorkPanel() {}

    /** None until the log is read. */
    static List<Fact> facts(Situation situation) {
        ClusterState state = situation.state();
        if (state.settings() == null) {
            return List.of();
        }
        List<Fact> facts = new ArrayList<>(List.of(new Fact("protection", protection(state))));
        RollingReboot reboot = state.plans().reboot();
        if (reboot != null) {
            facts.add(new Fact("reboot", situation.masked(reboot.progress().text())));
            facts.add(new Fact(
                    "hosts done",
                    state.settings().nodes().size() - reboot.left().size() + " of "
                            + state.settings().nodes().size()));
        }
        facts.addAll(balancing(state));
        return facts;
    }

    private static String protection(ClusterState state) {
        if (state.plans().disarming() == null) {
            return "armed";
        }
        return state.settings().disarmed() ? "DISARMED" : "not armed yet";
    }

    private static List<Fact> balancing(ClusterState state) {
        Balancing balancing = state.plans().balancing();
        LoadBalance load = new LoadBalance(state, BalancePreview.policyOf(state));
        Fact loads = new Fact(
                "load",
                load.loads().entrySet().stream()
                        .map(node -> node.getKey() + " " + node.getValue() + "\u00a0%")
                        .collect(Collectors.joining(", ")));
        Fact setting = new Fact(
                "balancing",
                balancing == null
                        ? "off"
                        : "on; the imbalance is " + load.imbalance() + "\u00a0%, "
                                + (balancing.unevenSince() == null
                                        ? "so nothing moves"
                                        : "so a guest may move once that has lasted "
                                                + DurationText.of(
                                                        balancing.policy().after())));
        return loads.value().isEmpty() ? List.of(setting) : List.of(setting, loads);
    }
}
