package dev.holdfast.heartbeat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.core.promise.OutsideProbe;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.probe.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A voter probes the guests of other nodes as a client would, so that its heartbeats can say which guests of a silent node do not
 * answer (rule V7). {@link OutsideProbe} has the rule.
 */
@NullMarked
public final class OutsideProbes implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);

    /** What the log shows by now. */
    public interface Cluster {

        Collection<GuestState> guests();

        Map<String, NodeState> nodes();

        /** Empty if the node's address is not known. */
        Optional<String> addressOf(String node);
    }

    /** A run, and how it is asked. With another probe, nothing is known of it. */
    private record Target(String guest, Runner runner, String address, int port, ProbeSpec probe) {}

    private final String node;
    private final Cluster cluster;
    private final Supplier<Duration> clock;
    private final Map<Target, OutsideProbe> known = new ConcurrentHashMap<>();
    /** One for each target, so that at most one call of it can hang. */
    private final Map<Target, Probe> probes = new ConcurrentHashMap<>();

    private final Set<Target> asking = ConcurrentHashMap.newKeySet();
    private final Ticks ticks = new Ticks("outside-probes", () -> TICK, () -> probeAll(Thread::startVirtualThread));

    public OutsideProbes(String node, Cluster cluster, Supplier<Duration> clock) {
        this.node = node;
        this.cluster = cluster;
        this.clock = clock;
    }

    public void begin() {
        ticks.begin();
    }

    /** By node, the epochs of its guests that have stopped answering. Does not block. */
    public Map<String, List<Long>> silent() {
        Map<String, List<Long>> silent = new HashMap<>();
        known.forEach((target, probe) -> {
            if (probe.isSilent(target.probe().timing())) {
                silent.computeIfAbsent(target.runner().node(), _ -> new ArrayList<>())
                        .add(target.runner().epoch());
            }
        });
        return silent;
    }

    /** Begins each probe that is due. A guest has one at a time. */
    void probeAll(Executor executor) {
        Set<Target> present = new HashSet<>();
        Map<String, Optional<String>> addresses = new HashMap<>();
        for (GuestState guest : cluster.guests()) {
            if (guest.phase() instanceof GuestPhase.Running running && isProbed(guest.spec(), running.runner())) {
                Runner runner = running.runner();
                Optional.ofNullable(guest.spec().address())
                        .or(() -> addresses.computeIfAbsent(runner.node(), cluster::addressOf))
                        .map(address -> new Target(
                                guest.name(),
                                runner,
                                address,
                                guest.spec().port(),
                                guest.spec().probe()))
                        .ifPresent(target -> {
                            present.add(target);
                            probeIfDue(target, guest.spec(), running.answering(), executor);
                        });
            }
        }
        known.keySet().retainAll(present);
        probes.keySet().retainAll(present);
    }

    /** A command and a guest agent can be asked only on the guest's own node. So can a database that is named by a file. */
    private boolean isProbed(GuestSpec spec, Runner runner) {
        return !runner.node().equals(node)
                && switch (spec.probe()) {
                    case ProbeSpec.Tcp _, ProbeSpec.Http _, ProbeSpec.Rdp _ -> true;
                    case ProbeSpec.Sql sql ->
                        sql.url().contains("${address}") && !sql.url().contains("${volume}");
                    case ProbeSpec.Command _, ProbeSpec.Agent _ -> false;
                };
    }

    private void probeIfDue(Target target, GuestSpec spec, boolean isAnswering, Executor executor) {
        boolean isLive = isLive(target);
        OutsideProbe probe =
                known.merge(target, OutsideProbe.NEVER, (before, _) -> isLive ? before.withLiveNode() : before);
        if ((isAnswering || !isLive) && probe.isDue(isLive, spec.probe().timing(), clock.get()) && asking.add(target)) {
            executor.execute(() -> ask(target, spec));
        }
    }

    private boolean isLive(Target target) {
        NodeState owner = cluster.nodes().get(target.runner().node());
        return owner == null || owner.isLive();
    }

    private void ask(Target target, GuestSpec spec) {
        try {
            // A guest that refuses the probe is alive.
            boolean answers =
                    !(probes.computeIfAbsent(target, _ -> probeOf(target, spec)).ask() instanceof ProbeResult.Failing);
            known.computeIfPresent(target, (_, before) -> before.after(answers, isLive(target), clock.get()));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            asking.remove(target);
        }
    }

    /** The paths of the guest's own node are not known here. */
    private static Probe probeOf(Target target, GuestSpec spec) {
        Runner runner = target.runner();
        Placeholders values = new Placeholders(
                spec.name(), "", target.address(), target.port(), runner.node(), runner.epoch(), "", "");
        try {
            return Probe.of(spec, values, null).inNode();
        } catch (InvalidGuestSpec incomplete) {
            return Probe.unusable(spec, incomplete);
        }
    }

    @Override
    public void close() {
        ticks.endNow();
    }
}
