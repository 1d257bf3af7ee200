package dev.holdfast.simulator.world;

import dev.holdfast.core.agent.Beating;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.OutsideProbe;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.invariant.GuardStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One process of the services and a guard that holds the lease, as the product's {@code Announcer} and {@code GuardPeers} join them. */
final class GuardConnection implements Beating.PromisingGuard {
    final GuardProcess guard;

    private final Life life;
    private final Set<String> refused = new HashSet<>();
    private final Map<Runner, OutsideProbe> probes = new HashMap<>();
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
        life.world.invariants.guard(new GuardStep.Announced(life.machine.name, life.incarnation(), notice.lease()));
        return !isLost() && guard.accepts(new GuardInput.Announce(life.client, life.incarnation(), notice))
                ? Optional.of(guard.links.report().with(probeOthers(), life.machine.starts.crashes()))
                : Optional.empty();
    }

    /** By node, the epochs of its guests that have stopped answering the probes from here. */
    private Map<String, List<Long>> probeOthers() {
        Map<String, List<Long>> silent = new HashMap<>();
        ClusterState state = life.world.committed();
        Duration now = life.machine.clock.witness();
        for (GuestState guest : state.guests().values()) {
            if (guest.phase() instanceof GuestPhase.Running running
                    && !running.runner().node().equals(life.machine.name)) {
                Runner runner = running.runner();
                boolean isLive = state.node(runner.node()).isLive();
                ProbeTiming timing = guest.spec().probe().timing();
                OutsideProbe probe = probes.getOrDefault(runner, OutsideProbe.NEVER);
                probe = isLive ? probe.withLiveNode() : probe;
                if ((running.answering() || !isLive) && probe.isDue(isLive, timing, now)) {
                    boolean answers = life.machine.clients.hasCarrier()
                            && life.world.machine(runner.node()).clients.answers(guest.name(), runner.epoch());
                    probe = probe.after(answers, isLive, now);
                }
                probes.put(runner, probe);
                if (probe.isSilent(timing)) {
                    silent.computeIfAbsent(runner.node(), _ -> new ArrayList<>())
                            .add(runner.epoch());
                }
            }
        }
        return silent;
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
