package dev.holdfast.simulator.world;

import dev.holdfast.core.agent.Beating;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** One process of the services and a guard that holds the lease, as the product's {@code Announcer} and {@code GuardPeers} join them. */
final class GuardConnection implements Beating.PromisingGuard {
    final GuardProcess guard;

    private final Life life;
    private final Set<String> refused = new HashSet<>();
    private ClusterSettings settings;

    GuardConnection(Life life, ClusterSettings settings) {
        this.life = life;
        this.guard = life.machine.guard;
        life.world.committed().nodes().values().stream()
                .filter(PromiseRules::isRefused)
                .forEach(node -> refused.add(node.name()));
        take(settings);
    }

    /** Another guard may run by now, and knows nothing of this process. */
    boolean isLost() {
        return life.machine.guard != guard;
    }

    @Override
    public Optional<GuardReport> beforeHeartbeat(HeartbeatNotice notice) {
        return !isLost() && guard.accepts(new GuardInput.Announce(life.client, life.incarnation(), notice))
                ? Optional.of(guard.links.report())
                : Optional.empty();
    }

    void take(ClusterSettings next) {
        settings = next.version() > (settings == null ? 0 : settings.version()) ? next : settings;
        guard.links.setPeers(settings, refused);
    }

    void heard(Heartbeat beat) {
        if (beat.guard() != null && beat.guard().contact() != null) {
            guard.links.knowPeer(beat.node(), beat.guard().contact());
        }
    }

    /** Rule V7. */
    void read(Event event) {
        PromiseRules.refusalBy(event).ifPresent(change -> {
            if (change.isRefused()) {
                refused.add(change.node());
            } else {
                refused.remove(change.node());
            }
            take(settings);
        });
    }
}
