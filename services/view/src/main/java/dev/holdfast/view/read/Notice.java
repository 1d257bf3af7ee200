package dev.holdfast.view.read;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Something to know about a cluster that keeps no guest from running. It changes no exit code.
 *
 * @param name what it is about, one word
 */
public record Notice(String name, String says, String advice) {

    /** Asks all nodes at once. */
    public static List<Notice> of(ClusterConfig config) {
        List<Notice> notices = new ArrayList<>();
        ofAccess(config).ifPresent(notices::add);
        List<String> due = dueForRestart(config);
        if (!due.isEmpty()) {
            notices.add(new Notice(
                    "restart", "a restart is due on " + String.join(", ", due) + ": Holdfast, Java or a library was updated",
                    (config.reach() instanceof Addresses ? "'systemctl restart holdfast@NODE'" : "'node stop' and 'node start'")
                            + " on one node at a time. Before each, check that 'status' says all is well"));
        }
        return notices;
    }

    /** A cluster of one host listens on loopback only. */
    public static Optional<Notice> ofAccess(ClusterConfig config) {
        return config.reach() instanceof Addresses && !config.secure()
                ? Optional.of(new Notice(
                        "access", "this cluster is open to everyone who reaches port " + Ports.BROKER, "./holdfast security enable"))
                : Optional.empty();
    }

    public String sentence() {
        return "Note: " + says + ". To do: " + advice;
    }

    public Fields fields() {
        return Fields.of("notice", name).and("says", says).and("advice", Wording.here(advice));
    }

    private static List<String> dueForRestart(ClusterConfig config) {
        Set<String> due = ConcurrentHashMap.newKeySet();
        try (NodeHttp http = new NodeHttp(); ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            config.nodes().forEach(node -> threads.submit(() -> http.get(config.addressOf(node), "/restart-due")
                    .filter(answer -> answer.text().equals("yes"))
                    .ifPresent(_ -> due.add(node))));
        }
        return config.nodes().stream().filter(due::contains).toList();
    }
}
