package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.event.SupervisionEvent.ReadinessChanged;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.Overview;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadinessPagesTest {

    private static final String GAP =
            "if a fails, billing cannot start: b has no bridge br1, c has no program /opt/billing/run";

    @Test
    void anUnprotectedGuestNeedsAPersonAndItsPageSaysWhy() {
        Site site = new Site(billingIsUnprotected());

        assertThat(Site.text(site.page("/"))).contains("Guest billing is unprotected.", GAP);
        assertThat(Site.text(site.page("/guest", "name", "billing"))).contains("failover not ready: " + GAP);
    }

    private static Reading billingIsUnprotected() {
        Reading well = SampleReadings.well();
        ClusterState state = well.overview().state();
        Map<String, NodeState> nodes = new HashMap<>(state.nodes());
        nodes.replaceAll((_, node) -> node.withReadiness(new NodeReadiness(node.incarnation(), node.sentAt(), 0)));
        state = state.with(state.settings(), nodes);
        state = Fold.apply(state, new ReadinessChanged("billing", "b", "has no bridge br1"));
        state = Fold.apply(state, new ReadinessChanged("billing", "c", "has no program /opt/billing/run"));
        return new Reading(well.at(), new Overview(state, well.overview().beats(), Map.of()), well.events(), "");
    }
}
