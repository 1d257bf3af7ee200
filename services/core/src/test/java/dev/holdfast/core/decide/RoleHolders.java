package dev.holdfast.core.decide;

import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;

/** Plays who holds the leading roles. */
public final class RoleHolders {

    private RoleHolders() {}

    /** From now on that node is the controller and leads the log, and that one decides. All are in sync. */
    public static void are(Cluster cluster, String leader, String decider) {
        cluster.machines.forEach((name, machine) ->
                machine.roles = new NodeRoles(name.equals(leader), name.equals(leader), name.equals(decider), true));
        cluster.beatsFor(Duration.ofSeconds(1));
    }
}
