package dev.holdfast.node.service;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.heartbeat.CrashLog;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.heartbeat.OutsideProbes;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What the heartbeat service adds to the report of its guard: the guests that do not answer its probes, and its own crashes. */
@NullMarked
final class ReportAdditions implements AutoCloseable {

    private final CrashLog crashes;
    private final OutsideProbes probes;
    private final boolean isVoter;
    private final AtomicBoolean hasBegun = new AtomicBoolean();

    ReportAdditions(AgentFacts facts, boolean isVoter, DecisionWatch log, GuardPeers.Places places) {
        Supplier<Duration> clock = () -> Duration.ofNanos(System.nanoTime());
        this.isVoter = isVoter;
        this.crashes = new CrashLog(facts.run(), facts.bootId(), clock);
        this.probes = new OutsideProbes(facts.node(), new LoggedCluster(log, places), clock);
    }

    private record LoggedCluster(DecisionWatch log, GuardPeers.Places places) implements OutsideProbes.Cluster {

        @Override
        public Collection<GuestState> guests() {
            return log.guests().values();
        }

        @Override
        public Map<String, NodeState> nodes() {
            return log.nodes();
        }

        @Override
        public Optional<String> addressOf(String node) {
            return places.addressOf(node);
        }
    }

    /** Is called for each heartbeat, and does not block. */
    GuardReport addTo(GuardReport report) {
        if (hasBegun.compareAndSet(false, true)) {
            crashes.noteLater();
            if (isVoter) {
                probes.begin();
            }
        }
        return report.with(probes.silent(), crashes.crashes());
    }

    @Override
    public void close() {
        probes.close();
        crashes.close();
    }
}
