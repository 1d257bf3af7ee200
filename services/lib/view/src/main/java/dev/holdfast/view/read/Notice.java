package dev.holdfast.view.read;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.health.PromiseFindings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Wording;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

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
        notices.addAll(ofUpdates(remedies(config), config.reach() instanceof Addresses));
        return notices;
    }

    /** A cluster of one host listens on loopback only. */
    public static Optional<Notice> ofAccess(ClusterConfig config) {
        return config.reach() instanceof Addresses && !config.secure()
                ? Optional.of(new Notice(
                        "access", "this cluster is open to everyone who reaches port " + Ports.BROKER, "./holdfast security enable"))
                : Optional.empty();
    }

    /** @param state with the newest reports of the guards */
    public static Optional<Notice> ofPromises(ClusterState state) {
        if (state.settings() == null || state.liveVoters() == 0) {
            return Optional.empty();
        }
        if (state.isAlone()) {
            return Optional.of(new Notice("alone", "the cluster has one voter, so nothing can fail over, and no VM is mirrored",
                    state.settings().nodes().size() < 3 ? "add hosts with './holdfast invite' until there are three" : "./holdfast cluster grow"));
        }
        if (!PromiseFindings.areExchanged(state)) {
            return Optional.of(new Notice(
                    "promises", "the guards exchange no promises, so guests end if the log stalls or a node's services restart",
                    "upgrade and restart each node, then run './holdfast schemas register'"));
        }
        Optional<String> margin = PromiseFindings.margin(state.settings().voters().size(), state.liveVoters());
        if (margin.isPresent()) {
            return Optional.of(new Notice("promises", margin.get(), "bring the missing voters back before any other work"));
        }
        return PromiseFindings.onePath(state)
                .filter(_ -> !PromiseFindings.needTwoPaths(state))
                .map(advice -> new Notice("paths", advice.says().replaceFirst("^The", "the"), advice.advice()));
    }

    public String sentence() {
        return "Note: " + says + ". To do: " + advice;
    }

    public Fields fields() {
        return Fields.of("notice", name).and("says", says).and("advice", Wording.here(advice));
    }

    /** @param remedies by node, what it answers at {@code /restart-due/remedy} */
    static List<Notice> ofUpdates(Map<String, String> remedies, boolean hasUnits) {
        Map<String, String> nodes = new TreeMap<>(remedies).entrySet().stream()
                .collect(Collectors.groupingBy(Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))));
        String restart = hasUnits ? "'systemctl restart holdfast@NODE'" : "'node stop' and 'node start'";
        String reload = hasUnits ? "'systemctl reload holdfast@NODE'" : "'node reload'";
        String updated = ": Holdfast, Java or a library was updated";
        String inTurn = " on one node at a time. Before each, check that 'status' says all is well";
        List<Notice> notices = new ArrayList<>();
        if (nodes.containsKey("restart")) {
            notices.add(new Notice("restart", "a restart is due on " + nodes.get("restart") + updated, restart + inTurn));
        }
        if (nodes.containsKey("reload")) {
            notices.add(new Notice("restart", "a restart is due on " + nodes.get("reload") + updated,
                    "a reload is enough, and guests run on: " + reload + inTurn));
        }
        if (nodes.containsKey("guard")) {
            notices.add(new Notice("guard", "the guard still runs its code from before an update on " + nodes.get("guard"),
                    "when it suits you, " + restart + inTurn));
        }
        return notices;
    }

    /** A node of 0.3 names no remedy, and needs a restart. */
    private static Map<String, String> remedies(ClusterConfig config) {
        Map<String, String> remedies = new ConcurrentHashMap<>();
        try (NodeHttp http = new NodeHttp(); ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            config.nodes().forEach(node -> threads.submit(() -> http.get(config.addressOf(node), "/restart-due")
                    .filter(answer -> answer.text().equals("yes"))
                    .ifPresent(_ -> remedies.put(node, http.get(config.addressOf(node), "/restart-due/remedy")
                            .filter(answer -> answer.status() == HttpURLConnection.HTTP_OK)
                            .map(NodeHttp.Answer::text)
                            .orElse("restart")))));
        }
        return remedies;
    }
}
