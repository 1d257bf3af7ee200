package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.Progress;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.heartbeat.incarnation.Agent;
import dev.holdfast.node.disk.NodeDisks;
import dev.holdfast.node.metrics.Tally;
import dev.holdfast.node.service.JournalWatch;
import dev.holdfast.node.service.NodeServices;
import dev.holdfast.node.service.Volumes;
import dev.holdfast.replication.CopyStatus;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether all is well in the cluster, as {@code status --short} says it: 200 if it is, 503 with what is not. Answered from
 * memory, but for the journal's end; a node knows the age of copies only of the guests that it runs, and only its own disks.
 */
@Controller("/health/cluster")
@Requires(property = NodeServices.HEARTBEAT, value = "true")
@ExecuteOn(TaskExecutors.BLOCKING)
final class ClusterHealthEndpoint {

    /**
     * What this node has seen beside the state.
     *
     * @param undecided for how long nothing was decided
     * @param unchanged per guest for how long it has been as it is
     * @param running per running guest for how long it has run: a node without a copy is that far behind
     */
    record Seen(
            Duration undecided, Map<String, Duration> unchanged, Map<String, Duration> running,
            Map<String, HealthFacts.Failure> failures) {}

    private final Agent agent;
    private final DecisionWatch watch;
    private final NodeServices.Present services;
    private final BeanProvider<Volumes> volumes;
    private final NodeConfig config;
    private final NodeDisks disks;
    private final JournalWatch journal;
    private final Tally tally;

    ClusterHealthEndpoint(
            Agent agent, DecisionWatch watch, NodeServices.Present services, BeanProvider<Volumes> volumes, NodeConfig config,
            NodeDisks disks, JournalWatch journal, Tally tally) {
        this.agent = agent;
        this.watch = watch;
        this.services = services;
        this.volumes = volumes;
        this.config = config;
        this.disks = disks;
        this.journal = journal;
        this.tally = tally;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> health() {
        boolean hasRead = watch.lag().isPresent() && watch.lag().getAsLong() <= DecisionWatch.CAUGHT_UP;
        Optional<ClusterView> cluster = watch.cluster().filter(view -> hasRead && view.settings() != null);
        if (cluster.isEmpty()) {
            return unavailable("NOT WELL: this node has not read the cluster's state yet.\n");
        }
        ClusterState state = tally.clocks().current(cluster.get().with(new Progress(-1, 0), watch.nodes(), watch.guests()));
        List<CopyStatus> copies = services.has(ServiceName.REPLICATION) ? volumes.get().copies() : List.of();
        List<SlowDisk> slow = SlowDisk.among(config.node(), disks.text(), state.settings().timing().slowDisk());
        Seen seen = new Seen(journal.undecided(), watch.unchanged(), watch.history().running(), watch.history().failures());
        ClusterHealth health = health(state, OwnLease.of(agent, watch), seen, copies, slow);
        String text = text(health, state);
        return health.isWell() ? HttpResponse.ok(text) : unavailable(text);
    }

    /** @param lease this node's: it tells how long ago the newest heartbeat was that the log took */
    static ClusterHealth health(ClusterState state, OwnLease lease, Seen seen, List<CopyStatus> copies, List<SlowDisk> slow) {
        List<Finding> reported = new ArrayList<>(slow.stream().map(SlowDisk::finding).toList());
        if (lease.promises().filter(PromiseStatus::onPromises).isPresent()) {
            reported.add(new Finding(Finding.Area.LOG, Finding.CLUSTER, true,
                    "The log takes no heartbeats of this node, and its guests run on promises", ""));
        }
        Map<String, Map<String, Duration>> behind = new HashMap<>();
        copies.forEach(copy -> copy.age().or(() -> Optional.ofNullable(seen.running().get(copy.guest()))).ifPresent(
                since -> behind.computeIfAbsent(copy.guest(), any -> new HashMap<>()).put(copy.target(), since)));
        return ClusterHealth.of(new HealthFacts(
                state, lease.logAge(), seen.undecided(), behind, seen.failures(), seen.unchanged(), null, reported));
    }

    /** The sentence, and below it one for each thing that is not well. Anybody may ask, and a guest's error may repeat a secret. */
    static String text(ClusterHealth health, ClusterState state) {
        Secrets secrets = Secrets.NONE.with(List.of(), state);
        return PlainText.line(secrets.masked(health.headline())) + "\n" + health.findings().stream()
                .map(finding -> PlainText.line(secrets.masked(finding.says())))
                .collect(Collectors.joining("\n", "", health.isWell() ? "" : "\n"));
    }

    private static HttpResponse<String> unavailable(String reason) {
        return HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE).body(reason);
    }
}
