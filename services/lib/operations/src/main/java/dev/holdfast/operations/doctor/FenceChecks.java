package dev.holdfast.operations.doctor;

import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.fence.LevelRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether the power of a node can be cut. Nothing is said of a cluster without power fencing. */
final class FenceChecks {

    private static final String NAME = "fencing";
    private static final String LIMIT = "a tested level that another node can read";

    private FenceChecks() {}

    static Optional<Check> of(ClusterSettings settings, NodeState node, ClusterHealth health) {
        if (settings.fencing() == null) {
            return Optional.empty();
        }
        return health.findings(Finding.Area.FENCING, node.name()).stream()
                .findFirst()
                .map(finding -> Check.warn(NAME, node.name(), finding.says(), LIMIT, finding.advice()))
                .or(() -> Optional.of(levels(node.name(), LevelRow.of(settings, node))));
    }

    private static Check levels(String node, List<LevelRow> rows) {
        if (!rows.getFirst().isSet()) {
            return Check.note(
                    NAME,
                    node,
                    "no level is set: only its silence fences it",
                    "add one with './holdfast fence set FILE'");
        }
        String measured = rows.stream()
                .map(row -> row.level().name()
                        + (row.works() ? " is used" : " is not used: " + row.whyNot())
                        + (row.works() && !row.failures().isEmpty()
                                ? ", but " + String.join("; ", row.failures())
                                : ""))
                .collect(Collectors.joining("; "));
        return rows.stream().allMatch(row -> row.works() && row.failures().isEmpty())
                ? Check.ok(NAME, node, measured, LIMIT)
                : Check.note(NAME, node, measured, "run './holdfast fence check " + node + "'");
    }
}
