package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Each decision about alerts, with its words and its second. If this fails, stored journals no longer replay: undo the
 * change, or give the journal's entries another version.
 */
class StoredAlertsTest {

    private final Cluster cluster = Cluster.withDbOnA();
    private final AlertedCluster world = new AlertedCluster(cluster);
    private final StringBuilder decided = new StringBuilder();
    private int noted;

    @Test
    void theSameInputsGiveTheSameAlerts() throws IOException {
        aPoolWarnsAndFills();
        copiesAreLateAndFail();
        aNodeIsLost();
        aGuestIsInTrouble();

        try (InputStream stored = getClass().getResourceAsStream("stored-alerts.txt")) {
            assertThat(decided.toString()).isEqualTo(new String(stored.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private void aPoolWarnsAndFills() {
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.DEGRADED, 100, 80, 3, null, "disk2 is gone");
        passes(65);
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.ONLINE, 100, 95, 0, null, "");
        passes(5);
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.ONLINE, 100, 12, 0, null, "");
        passes(125);
    }

    private void copiesAreLateAndFail() {
        world.unreached.add("c");
        passes(200);
        world.unreached.add("b");
        for (int failures = 2; failures <= 3; failures++) {
            world.copyFails("b", failures);
            passes(10);
        }
        passes(60);
        world.unreached.clear();
        passes(155);
    }

    private void aNodeIsLost() {
        cluster.crash("a");
        passes(40);
        cluster.reboot("a");
        passes(160);
    }

    private void aGuestIsInTrouble() {
        cluster.orders.crashes("db");
        for (int i = 0; i < 65; i++) {
            cluster.beatsFor(Duration.ofSeconds(1));
            note();
        }
        passes(130);
        cluster.orders.answers("db", false);
        cluster.orders.stopFailed("db");
        passes(3);
    }

    private void passes(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.passes(1);
            note();
        }
    }

    private void note() {
        List<AttentionEvent> events = cluster.events(AttentionEvent.class);
        for (AttentionEvent event : events.subList(noted, events.size())) {
            decided.append(cluster.state().clock().now().toSeconds())
                    .append(" s ")
                    .append(event)
                    .append('\n');
        }
        noted = events.size();
    }
}
