package dev.holdfast.view.overview;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.ClusterState;
import java.util.List;

/** Findings without the guests' secrets: they quote what a guest or its restored copy printed. */
public final class MaskedHealth {

    private MaskedHealth() {}

    public static ClusterHealth of(Overview overview) {
        return of(overview.health(), overview.state());
    }

    public static ClusterHealth of(ClusterHealth health, ClusterState state) {
        Secrets secrets = Secrets.NONE.with(List.of(), state);
        List<Finding> findings = health.findings().stream()
                .map(found -> new Finding(
                        found.area(), found.subject(), found.fails(), secrets.masked(found.says()), found.advice()))
                .toList();
        return new ClusterHealth(health.isCurrent(), findings, health.summary());
    }
}
