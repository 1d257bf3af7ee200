package dev.holdfast.console.page;

import dev.holdfast.console.act.Button;
import dev.holdfast.core.decide.plan.IsoRules;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.iso.KnownIso;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An ISO image in their list.
 *
 * @param nodes that have it
 * @param lacking empty if no node lacks it
 * @param users the machines that have it in a drive
 */
public record IsoRow(IsoImage image, String nodes, String lacking, List<String> users, List<Button> buttons) {

    static List<IsoRow> all(Buttons buttons) {
        ClusterState state = buttons.situation().state();
        return KnownIso.all(state).stream()
                .map(iso -> new IsoRow(
                        iso.image(),
                        names(iso.nodes(), state),
                        names(iso.lacking(), state),
                        IsoRules.usersOf(state, iso.image().name()),
                        buttons.forIso(iso)))
                .toList();
    }

    private static String names(List<String> nodes, ClusterState state) {
        return nodes.stream()
                .map(node -> state.node(node).isLive() ? node : node + " (when it was last live)")
                .collect(Collectors.joining(", "));
    }
}
