package dev.holdfast.core.roles;

import java.util.ArrayList;
import java.util.List;

/**
 * The leading roles that a node holds, by its own word.
 *
 * @param controller whether it is Kafka's active controller
 * @param leadsLog whether its broker leads every topic of which it has a copy
 * @param decides whether it runs the decision maker
 * @param inSync whether its broker is in sync and its decision maker or standby has caught up
 */
public record NodeRoles(boolean controller, boolean leadsLog, boolean decides, boolean inSync) {

    /** Of a node that does not say. */
    public static final NodeRoles NONE = new NodeRoles(false, false, false, false);

    /** Whether its loss is the worst case. */
    public boolean holdsAll() {
        return controller && leadsLog && decides;
    }

    /** Those that it holds, for people. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        if (controller) {
            names.add(LeadingRole.CONTROLLER.words());
        }
        if (leadsLog) {
            names.add("log leader");
        }
        if (decides) {
            names.add(LeadingRole.DECISION_MAKER.words());
        }
        return names;
    }
}
