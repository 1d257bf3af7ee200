package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.heartbeat.incarnation.Agent;
import dev.holdfast.node.service.Followers;
import dev.holdfast.node.service.IdsFirst;
import dev.holdfast.node.service.NodeServices;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import java.util.Optional;

/** Liveness and readiness: 200, or 503 with the reason. */
@Controller
final class ProbeEndpoint {

    private final NodeConfig config;
    private final Optional<Agent> agent;
    private final Followers followers;
    private final DecisionWatch watch;
    private final IdsFirst ids;
    private final NodeServices.OwnBroker broker;

    ProbeEndpoint(
            NodeConfig config, Optional<Agent> agent, Followers followers, DecisionWatch watch, IdsFirst ids,
            NodeServices.OwnBroker broker) {
        this.config = config;
        this.agent = agent;
        this.followers = followers;
        this.watch = watch;
        this.ids = ids;
        this.broker = broker;
    }

    @Get(uri = "/live", produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> live() {
        return answer("live", standing().whyNotLive());
    }

    @Get(uri = "/ready", produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> ready() {
        return answer("ready", broker.trouble().or(standing()::whyNotReady));
    }

    private Standing standing() {
        // Where nobody beats, the lease is somebody else's.
        return new Standing(
                agent.flatMap(Agent::refusal).or(ids::whyWaiting), agent.flatMap(beating -> OwnLease.of(beating, watch).whyNoGuests()),
                followers.idle(), watch.lag(),
                agent.map(Agent::isBroken).orElse(false), watch.isStuck());
    }

    private HttpResponse<String> answer(String is, Optional<String> whyNot) {
        return whyNot
                .map(reason -> HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE)
                        .body(config.node() + " is not " + is + ": " + reason + "\n"))
                .orElseGet(() -> HttpResponse.ok(config.node() + " is " + is + "\n"));
    }
}
