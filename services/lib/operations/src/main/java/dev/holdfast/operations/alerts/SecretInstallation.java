package dev.holdfast.operations.alerts;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.alerts.UnusableReceivers;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Where a file with secrets was put.
 *
 * @param here the nodes on this machine, which have it now
 * @param elsewhere the other nodes
 */
public record SecretInstallation(List<String> here, List<String> elsewhere) {

    /** @throws Failure before anything is written, if the file or one that it names has a mistake */
    public static SecretInstallation of(Path file, ClusterConfig config, ClusterFolder folder) {
        Map<String, ReceiversFile> targets = ReceiversFile.onThisMachine(config, folder);
        String text;
        try {
            text = ReceiversFile.checkedText(file);
        } catch (UnusableReceivers mistake) {
            throw Failure.badInput(mistake.getMessage());
        }
        targets.forEach((node, target) -> check(text, node, target));
        targets.values().forEach(target -> install(text, target));
        return on(targets.keySet(), config);
    }

    public static SecretInstallation on(Collection<String> here, ClusterConfig config) {
        return new SecretInstallation(
                List.copyOf(here),
                config.nodes().stream().filter(node -> !here.contains(node)).toList());
    }

    private static void check(String text, String node, ReceiversFile target) {
        try {
            target.check(text);
        } catch (UnusableReceivers mistake) {
            throw Failure.badInput(
                    "on node " + node + ", " + mistake.getMessage() + ". A path that does not begin with / is"
                            + " inside " + target.node().root());
        }
    }

    private static void install(String text, ReceiversFile target) {
        try {
            target.install(text);
        } catch (IOException unwritable) {
            throw Failure.failed("cannot write " + target.path() + ": " + Reason.of(unwritable)
                    + ". Repeat the command as the node's user");
        }
    }

    /** What was done, and what is left to do. */
    public String text() {
        String done = here.isEmpty()
                ? "No node's folder is on this host."
                : "Installed " + ReceiversFile.NAME + " on " + String.join(", ", here) + ".";
        return elsewhere.isEmpty()
                ? done
                : done + " Unless it is done already, run the same command on " + String.join(", ", elsewhere) + ".";
    }
}
