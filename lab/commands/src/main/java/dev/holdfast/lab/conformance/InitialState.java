package dev.holdfast.lab.conformance;

import dev.holdfast.simulator.conformance.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The state from which a scenario resumes, as the steps that lead to it. The scenario itself begins after them. */
record InitialState(Document scenario) {

    private static final Duration SETTLED = Duration.ofSeconds(60);

    /** How much later everything else happens. */
    Duration length() {
        return scenario.has("initial_manager") ? SETTLED.multipliedBy(2) : Duration.ZERO;
    }

    /** The nodes that have failed before. */
    List<String> lost() {
        return scenario.list("nodes").stream()
                .map(node -> node.text("name"))
                .filter(node -> "fence".equals(status(node))
                        || services().values().stream()
                                .anyMatch(service -> node.equals(service.textOrNull("node"))
                                        && List.of("fence", "recovery").contains(service.text("state"))))
                .toList();
    }

    List<Scenario.Step> steps() {
        List<Scenario.Step> steps = new ArrayList<>();
        for (Document node : scenario.list("nodes")) {
            Map<String, Object> it = Map.of("node", node.text("name"));
            if (scenario.has("initial_manager")) {
                steps.add(new Scenario.Step(Duration.ZERO, "power_on", it));
            }
            if (lost().contains(node.text("name")) || "maintenance".equals(status(node.text("name")))) {
                steps.add(new Scenario.Step(
                        SETTLED, lost().contains(node.text("name")) ? "power_off" : "maintenance_on", it));
            }
            if ("on".equals(node.textOrNull("power"))) {
                steps.add(new Scenario.Step(length(), "power_on", it));
            }
        }
        services()
                .forEach((id, service) -> Optional.ofNullable(service.textOrNull("target"))
                        .ifPresent(target -> steps.add(
                                new Scenario.Step(length(), "migrate", Map.of("sid", id, "target", target)))));
        steps.sort(Comparator.comparing(Scenario.Step::at));
        return steps;
    }

    /** Whether the manager takes a service to be elsewhere than its file says. */
    boolean contradictsItself() {
        Document files = scenario.section("services");
        return services().entrySet().stream()
                .anyMatch(service -> files.has(service.getKey())
                        && !files.section(service.getKey())
                                .text("node")
                                .equals(service.getValue().textOrNull("node")));
    }

    private String status(String node) {
        return scenario.section("initial_manager").section("node_status").textOrNull(node);
    }

    private Map<String, Document> services() {
        return scenario.section("initial_manager").section("service_status").sections();
    }
}
