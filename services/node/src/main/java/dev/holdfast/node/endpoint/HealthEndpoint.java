package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.heartbeat.incarnation.Agent;
import dev.holdfast.node.service.IdsFirst;
import dev.holdfast.node.service.NodeServices;
import dev.holdfast.node.service.PoolWatch;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import java.util.Optional;

/** Whether this node can run guests, for people and monitors. 200 if it can, 503 with the reason if not. */
@Controller("/health")
@Requires(property = NodeServices.HEARTBEAT, value = "true")
final class HealthEndpoint {

    private final NodeConfig config;
    private final Agent agent;
    private final PoolWatch pool;
    private final IdsFirst ids;
    private final NodeServices.OwnBroker broker;
    private final DecisionWatch watch;

    HealthEndpoint(NodeConfig config, Agent agent, PoolWatch pool, IdsFirst ids, NodeServices.OwnBroker broker, DecisionWatch watch) {
        this.config = config;
        this.agent = agent;
        this.pool = pool;
        this.ids = ids;
        this.broker = broker;
        this.watch = watch;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> health() {
        String who = config.node() + agent.incarnation().map(incarnation -> "/" + incarnation).orElse("");
        Optional<String> whyNoGuests = OwnLease.of(agent, watch).whyNoGuests();
        Optional<String> brokerDown = broker.trouble();
        if (brokerDown.isPresent()) {
            return unavailable(who + ": " + brokerDown.get() + whyNoGuests.map(why -> "\n" + who + " " + why).orElse(""));
        }
        Optional<String> whyNot = agent.refusal().or(ids::whyWaiting);
        if (whyNot.isPresent()) {
            return unavailable(who + " cannot start yet: " + whyNot.get());
        }
        // Whether guests come to it in spite of its pool is the cluster's decision, not this node's.
        String storage = pool.newest() == null ? "" : "; " + PoolWatch.sentence(pool.newest());
        String does = config.cluster().isGuestless(config.node()) ? "only votes" : "takes guests";
        return whyNoGuests
                .map(why -> unavailable(who + " " + why))
                .orElseGet(() -> HttpResponse.ok(who + " holds its lease and " + does + storage + "\n"));
    }

    private static HttpResponse<String> unavailable(String reason) {
        return HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE).body(reason + "\n");
    }
}
