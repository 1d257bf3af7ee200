package dev.holdfast.simulator.conformance;

import java.util.Optional;
import java.util.Set;

/** What a scenario asks for that this manager does not have. */
final class Support {

    private static final Set<String> VERBS = Set.of(
            "add_service", "delay", "delete_service", "maintenance_on", "migrate", "network_off", "network_on",
            "power_off", "power_on", "reboot", "relocate", "set_requested_state", "shutdown", "stop", "store_fault",
            "arm", "disarm", "maintenance_off", "manager_daemon_stop", "move_outside_ha", "restart_agent", "set_dynamic_stats",
            "set_node_version", "set_static_stats", "skip_rounds", "lock_service");

    private Support() {}

    /** Why it is not judged; empty if all it needs is there. */
    static Optional<String> missing(Scenario scenario) {
        if (!scenario.foreign().isEmpty()) {
            return Optional.of(String.join("; ", scenario.foreign()));
        }
        for (Scenario.Step step : scenario.timeline()) {
            if (step.verb().equals("lock_service") && !"backup".equals(step.args().getOrDefault("lock", "backup"))) {
                return Optional.of("it tests a lock in the other manager's guest files, which Holdfast does not have");
            }
            if (!VERBS.contains(step.verb())) {
                return Optional.of("nothing here is like " + step.verb());
            }
        }
        return Optional.empty();
    }
}
