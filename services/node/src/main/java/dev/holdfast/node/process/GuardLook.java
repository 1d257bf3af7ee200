package dev.holdfast.node.process;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PromiseStatus;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What the guard of a node would do without the node's process.
 *
 * @param outlivesServices whether it keeps its incarnation and the guests for the next process
 * @param covered whether enough voters promise that it can do so for longer than a lease
 * @param incarnation null if it has had none
 */
public record GuardLook(boolean outlivesServices, boolean covered, int guests, Incarnation incarnation) {
    private static final GuardLook NO_GUARD = new GuardLook(false, false, 0, null);

    /** Asks the guard that runs with this run folder. */
    public static GuardLook of(Path run) {
        try (GuardClient guard = GuardClient.connect(run, "node", new GuardListener() {})) {
            if (!(guard.status() instanceof Answer.Given<GuardStatus>(GuardStatus status))) {
                return NO_GUARD;
            }
            // A guard of 0.3 refuses the question.
            return guard.promises() instanceof Answer.Given<PromiseStatus>(PromiseStatus lease)
                            && lease.left().isPositive()
                    ? new GuardLook(true, lease.report().covered(), status.guests(), status.incarnation())
                    : new GuardLook(false, false, status.guests(), status.incarnation());
        } catch (IOException none) {
            return NO_GUARD;
        }
    }

    /** Whether the node's process can be replaced without the end of a guest. */
    public boolean bearsReload(ClusterConfig cluster) {
        return outlivesServices && (covered || guests == 0 || cluster.isAlone());
    }
}
