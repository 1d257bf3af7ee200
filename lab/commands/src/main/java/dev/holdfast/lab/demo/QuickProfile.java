package dev.holdfast.lab.demo;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.power.LocalCommand;
import java.time.Duration;

/** Brings a cluster of the demo to profile quick, by the steps of docs/timing.md. No cluster is made with it. */
public final class QuickProfile {

    private static final Duration STOPPED_WITHIN = Duration.ofMinutes(1);

    private QuickProfile() {}

    /** @param rehearsals losses to rehearse first; with fewer than 5 the lease stays at 6 s */
    public static void set(DemoCluster cluster, int rehearsals) {
        if (rehearsals > 0) {
            cluster.tell("Rehearsing " + rehearsals + " losses of the node with every role, about a minute each");
            LocalCommand.run(cluster.local(), "settings", "rehearse", "--runs", String.valueOf(rehearsals), "--yes");
        }
        LocalCommand.run(cluster.local(), "settings", "set", "--profile", Timing.QUICK.profile());
        cluster.tell("Profile quick has a lease of "
                + DurationText.of(cluster.timing().lease()) + ". Restarting the nodes one by one");
        for (String node : DemoCluster.nodes()) {
            cluster.local().stopNode(node, STOPPED_WITHIN);
            cluster.restore(node);
        }
    }
}
