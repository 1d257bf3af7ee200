package dev.holdfast.setup.drill;

import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.operations.drill.IfStopped;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.Pulled;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A node without power. It gets it back when this is closed, and also when the process is told to end before that, by
 * Ctrl-C or SIGTERM, whatever the main thread is waiting for then.
 */
final class PowerCut implements AutoCloseable {

    private final LocalCluster cluster;
    private final String node;
    private final Consumer<String> progress;
    private final IfStopped ending;
    private boolean off;
    private boolean over;
    private boolean silenced;

    /** From now on the end of the process is watched for; {@link #pull} takes the power. */
    PowerCut(LocalCluster cluster, String node, Consumer<String> progress) {
        this.cluster = cluster;
        this.node = node;
        this.progress = progress;
        this.ending = new IfStopped(this::stopped);
    }

    /** @throws Failure if the process is ending: nobody would switch the node on again */
    synchronized Pulled pull() {
        if (over) {
            throw Failure.failed("stopped before " + node + " was powered off");
        }
        off = true;
        return cluster.kill(node);
    }

    /** As a real loss of power looks to the others: nothing is heard of the node any more, not even a reset. */
    synchronized Pulled pullInSilence() {
        if (!over) {
            silenced = true;
            onLinks(links -> links.silence(node));
        }
        return pull();
    }

    private void heal(LinksClient links) throws IOException {
        for (String other : cluster.config().nodes()) {
            if (!other.equals(node)) {
                links.heal(node, other);
                links.heal(other, node);
            }
        }
    }

    /** What is asked of the links. */
    private interface LinksChange {
        void apply(LinksClient links) throws IOException;
    }

    private void onLinks(LinksChange change) {
        try {
            change.apply(cluster.links());
        } catch (IOException gone) {
            throw Failure.failed("the links between the nodes do not answer: " + gone.getMessage(), gone);
        }
    }

    private void stopped() {
        try {
            if (switchOn("stopped: switching " + node + " on again")) {
                progress.accept(node + " is on. The cluster handles its guests as after any power failure. See './holdfast "
                        + "status' for their state and './holdfast receipt' for the outage");
            }
        } catch (Failure failure) {
            progress.accept(node + " is still off: " + failure.getMessage() + ". Start it with './holdfast node start " + node
                    + "'");
        }
    }

    /** @return whether that was still to be done */
    private synchronized boolean switchOn(String said) {
        boolean due = off && !over;
        over = true;
        if (due) {
            progress.accept(said);
            if (silenced) {
                onLinks(this::heal);
            }
            cluster.startNode(node);
        }
        return due;
    }

    @Override
    public void close() {
        switchOn("switching " + node + " on again");
        ending.close();
    }
}
