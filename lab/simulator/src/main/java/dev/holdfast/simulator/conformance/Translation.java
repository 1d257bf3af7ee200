package dev.holdfast.simulator.conformance;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.simulator.scenario.Guests;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Services, rules and requested states in our words. */
final class Translation {

    private static final Duration REPLICATED = Duration.ofSeconds(5);

    private final Scenario scenario;

    Translation(Scenario scenario) {
        this.scenario = scenario;
    }

    /** A guest's name cannot hold a colon. */
    static String guest(String service) {
        return service.replace(':', '-').toLowerCase(Locale.ROOT);
    }

    /** Declared before it is sent to its node: one that is to be started is so only there. */
    GuestSpec spec(String id, Scenario.Service service) {
        RestartPolicy restart = RestartPolicy.builder()
                .set(RestartPolicy::maxRestarts, service.maxRestart())
                .set(RestartPolicy::window, Duration.ofMinutes(30))
                .set(RestartPolicy::maxBackOff, Duration.ofSeconds(8))
                .set(RestartPolicy::maxRelocations, service.maxRelocate())
                .set(RestartPolicy::relocationWindow, Duration.ofHours(2))
                // Where a rule leaves no other node, the other manager spends a relocation on the same one.
                .set(RestartPolicy::retryError, partners(id, false).isEmpty() ? Duration.ZERO : Duration.ofMinutes(1))
                .build();
        RequestedState first =
                service.state() == RequestedState.STARTED ? RequestedState.STOPPED : service.state();
        return Guests.of(guest(id), restart, REPLICATED, null, nodes(id, service).with(NodeRules::comeBack, true), first);
    }

    GuestSpec withAffinity(String id, GuestSpec spec) {
        return spec.with(GuestSpec::nodes, spec.nodes().with(NodeRules::together, partners(id, true)).with(NodeRules::apart, partners(id, false)));
    }

    private List<String> partners(String id, boolean together) {
        return scenario.affinities().stream().filter(rule -> rule.together() == together && rule.services().contains(id))
                .flatMap(rule -> rule.services().stream()).filter(other -> !other.equals(id)).distinct().map(Translation::guest).toList();
    }

    /** Whether the services break a rule between them where they are at first. */
    boolean beginsMisplaced() {
        return !scenario.affinities().stream().allMatch(rule ->
                keeps(rule, rule.services().stream().filter(scenario.services()::containsKey).map(id -> scenario.services().get(id).node()).toList()));
    }

    static boolean keeps(Scenario.Affinity rule, List<String> nodes) {
        return rule.together() ? Set.copyOf(nodes).size() <= 1 : Set.copyOf(nodes).size() == nodes.size();
    }

    static GuestSpec withSize(GuestSpec spec, Usage size) {
        return spec.with(GuestSpec::limits, new ResourceLimits(Math.max(16L << 20, size.memoryBytes()), (int) Math.max(10, size.milliCpus())));
    }

    private NodeRules nodes(String id, Scenario.Service service) {
        return ruleOf(id)
                .map(rule -> NodeRules.builder()
                        .set(NodeRules::allowed, rule.strict() ? List.copyOf(rule.nodes().keySet()) : List.of())
                        .set(NodeRules::preferred, preferred(rule, service))
                        .set(NodeRules::failback, service.failback())
                        .set(NodeRules::leaveUnfitPool, NodeRules.ANY.leaveUnfitPool())
                        .build())
                .orElse(NodeRules.ANY);
    }

    Optional<Scenario.Rule> ruleOf(String id) {
        return scenario.rules().stream().filter(rule -> rule.services().contains(id) && saysSomething(rule)).findFirst();
    }

    /** A rule that names every node alike prefers none. */
    private boolean saysSomething(Scenario.Rule rule) {
        boolean all = rule.nodes().keySet().containsAll(scenario.nodes());
        return !all || rule.nodes().values().stream().distinct().count() > 1;
    }

    /** Those of one priority have no order among each other: then where it is comes first. */
    private static List<String> preferred(Scenario.Rule rule, Scenario.Service service) {
        return rule.nodes().entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(entry -> !entry.getKey().equals(service.node()))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    static OperatorCommand.Request request(String guest, RequestedState state) {
        return switch (state) {
            case STARTED -> new OperatorCommand.RequestStart(guest);
            case STOPPED -> new OperatorCommand.RequestStop(guest);
            case DISABLED -> new OperatorCommand.RequestDisable(guest);
            case IGNORED -> new OperatorCommand.RequestIgnore(guest);
        };
    }
}
