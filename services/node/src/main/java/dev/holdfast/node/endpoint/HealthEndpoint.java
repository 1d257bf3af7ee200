package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.node.agent.Agent;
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

    HealthEndpoint(NodeConfig config, Agent agent, PoolWatch pool, IdsFirst ids, NodeServices.OwnBroker broker) {
        this.config = config;
        this.agent = agent;
        this.pool = pool;
        this.ids = ids;
        this.broker = broker;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> health() {
        String who = config.node() + agent.incarnation().map(incarnation -> "/" + incarnation).orElse("");
        Optional<String> brokerDown = broker.trouble();
        if (brokerDown.isPresent()) {
            return unavailable(who + ": " + brokerDown.get());
        }
        Optional<String> whyNot = agent.refusal().or(ids::whyWaiting);
        if (whyNot.isPresent()) {
            return unavailable(who + " cannot start yet: " + whyNot.get());
        }
        // Whether guests come to it in spite of its pool is the cluster's decision, not this node's.
        String storage = pool.newest() == null ? "" : "; " + PoolWatch.sentence(pool.newest());
        return agent.takesGuests()
                ? HttpResponse.ok(who + " holds its lease and takes guests" + storage + "\n")
                : unavailable(who + " holds no lease, or its guard is not armed");
    }

    private static HttpResponse<String> unavailable(String reason) {
        return HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE).body(reason + "\n");
    }
}
