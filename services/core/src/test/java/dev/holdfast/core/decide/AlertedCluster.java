package dev.holdfast.core.decide;

import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.OperatorCommand.EnableAlerts;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A cluster with alerts on, whose nodes start guests, copy them and send messages while time passes. */
public final class AlertedCluster {

    static final Duration SETTLE = Duration.ofMinutes(2);

    final Cluster cluster;
    /** Nodes that get no copies. */
    public final Set<String> unreached = new HashSet<>();

    private int seconds;

    public AlertedCluster(Cluster cluster) {
        this.cluster = cluster;
        cluster.ask(new EnableAlerts(SETTLE));
        cluster.mark();
    }

    public void passes(int time) {
        for (int i = 0; i < time; i++) {
            cluster.beatsFor(Duration.ofSeconds(1));
            cluster.orders.carryOutAll();
            if (seconds++ % 30 == 0) {
                cluster.state().guests().values().forEach(this::copy);
            }
            cluster.state().attention().outbox().stream()
                    .filter(delivery -> delivery.incarnation() != null && cluster.machine(delivery.node()).up)
                    .forEach(this::send);
        }
    }

    private void copy(GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Running running
                && cluster.machine(running.runner().node()).up) {
            cluster.replicated(
                    guest.name(),
                    cluster.machines.keySet().stream()
                            .filter(node -> cluster.machine(node).up && !unreached.contains(node))
                            .filter(node -> !node.equals(running.runner().node()))
                            .toArray(String[]::new));
        }
    }

    /** The guest db, which runs on a and has a copy on c, cannot be copied to that node. */
    public void copyFails(String target, int failures) {
        cluster.report(new ReplicaReport.ReplicationFailed(
                "db",
                "a",
                cluster.machine("a").incarnation,
                target,
                "no route",
                failures,
                cluster.db().replicas().get("c"),
                Duration.ZERO));
    }

    private void send(AlertDelivery delivery) {
        cluster.report(new AlertReport(
                delivery.node(),
                delivery.incarnation(),
                delivery.message().id(),
                delivery.attempt(),
                true,
                "mail",
                Instant.EPOCH));
    }

    public List<AlertMessage> messages() {
        return cluster.events(AlertOrdered.class).stream()
                .map(AlertOrdered::message)
                .distinct()
                .toList();
    }

    public List<String> subjects() {
        return messages().stream().map(AlertMessage::subject).toList();
    }
}
