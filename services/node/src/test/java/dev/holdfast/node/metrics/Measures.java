package dev.holdfast.node.metrics;

import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.replication.CopyStatus;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What node a measures, given what it would find. */
public final class Measures implements AutoCloseable {

    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    Duration leaseMargin = Duration.ZERO;
    Duration guardMargin = Duration.ZERO;
    boolean decides;
    public List<CopyStatus> copies = List.of();
    public PoolHealth pool;
    public Optional<ClusterView> cluster = Optional.empty();
    public List<NodeState> nodes = List.of();
    public List<GuestState> guests = List.of();
    public Optional<LogDiskRoom> logDisk = Optional.empty();
    public OptionalLong lag = OptionalLong.empty();
    public Optional<PromiseStatus> promises = Optional.empty();
    public List<GuestUse> uses = List.of();
    public Map<String, Instant> certificates = Map.of();

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    public final Tally tally = new Tally(registry, "a");
    private final Metrics metrics = new Metrics(registry, "a", this::sample, tally);

    static GuestState guest(String name, GuestPhase phase) {
        return guest(name, phase, Replication.NONE);
    }

    static GuestState guest(String name, GuestPhase phase, Replication replication) {
        return new GuestState(
                name, TestGuests.spec(name, ""), RequestedState.STARTED, false, phase, List.of(), List.of(), null, Map.of(), Set.of(), null,
                Map.of(), null, null, 0, Attempts.NONE, null, null, false, replication);
    }

    public static Decision decided(Event event) {
        return new Decision(1, new Cause(Rule.R6_SILENCE, new Position("node.heartbeats", 7), 7, List.of()), event);
    }

    public String text() {
        return metrics.text(NOW);
    }

    /** The values by series, as they are written. */
    public Map<String, Double> values() {
        Map<String, Double> values = new HashMap<>();
        text().lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int at = line.lastIndexOf(' ');
            values.put(line.substring(0, at), Double.valueOf(line.substring(at + 1).replace("+Inf", "Infinity")));
        });
        return values;
    }

    private Metrics.Sample sample() {
        return new Metrics.Sample(
                true, leaseMargin, guardMargin, decides, copies, pool, cluster, nodes, guests, certificates, logDisk, lag, promises,
                uses);
    }

    @Override
    public void close() {
        metrics.close();
        registry.close();
    }
}
