package dev.holdfast.setup.bringup;

import dev.holdfast.node.NodeMain;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.setup.local.NewLines;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Why nodes of this host do not start, by what they print from now on. Their supervisors start them again and again. */
final class FailedStarts {

    /** Fewer failures in a row for one reason may be a trouble that passes. */
    private static final int LASTING = 3;

    private record Failed(String reason, int times) {}

    private final Map<String, NewLines> logs = new TreeMap<>();
    private final Map<String, Failed> failed = new TreeMap<>();
    private final Consumer<String> progress;

    /** @param progress hears each new reason at once */
    FailedStarts(List<LocalNode> nodes, Consumer<String> progress) {
        nodes.forEach(node -> logs.put(node.name(), new NewLines(node.folder().logs().resolve("node.log"))));
        this.progress = progress;
    }

    /** Reads on, and returns the nodes that are not worth waiting for. */
    List<String> look() {
        logs.forEach((node, log) -> log.read().forEach(line -> see(node, line)));
        return failed.keySet().stream().filter(node -> failed.get(node).times() >= LASTING).toList();
    }

    /** That failure, with one more line for each node whose last start failed: it may be the cause. */
    Failure explain(Failure failure) {
        look();
        if (failed.isEmpty() || failure.exitCode() != ExitCode.NO_ANSWER) {
            return failure;
        }
        return Failure.noAnswer(failure.getMessage() + failed.entrySet().stream()
                .map(each -> "\n  node " + each.getKey() + " cannot start: " + each.getValue().reason())
                .collect(Collectors.joining()) + "\nFix that, then run this command again.");
    }

    private void see(String node, String line) {
        String ends = "node " + node + " ends: ";
        if (line.startsWith(NodeMain.CANNOT_START)) {
            count(node, line.substring(NodeMain.CANNOT_START.length()));
        } else if (line.startsWith(ends)) {
            count(node, line.substring(ends.length()));
        } else if (line.startsWith("node " + node + " ready: ")) {
            failed.remove(node);
        }
    }

    private void count(String node, String reason) {
        Failed before = failed.get(node);
        boolean again = before != null && before.reason().equals(reason);
        failed.put(node, new Failed(reason, again ? before.times() + 1 : 1));
        if (!again) {
            progress.accept(node + " did not start and will try again: " + reason);
        }
    }
}
