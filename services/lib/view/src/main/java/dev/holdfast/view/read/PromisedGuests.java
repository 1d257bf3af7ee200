package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.core.health.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The guests that run on promises, by the word of their guards. This is all that can be known while the log stands still.
 *
 * @param byNode has only the nodes whose lease is kept by promises
 * @param silent nodes that did not answer
 */
public record PromisedGuests(Map<String, List<String>> byNode, List<String> silent) {

    public static final PromisedGuests NONE = new PromisedGuests(Map.of(), List.of());

    private static final int MOST_NAMED = 20;

    public PromisedGuests {
        byNode = Collections.unmodifiableMap(new TreeMap<>(byNode));
        silent = List.copyOf(silent);
    }

    /** Asks all nodes at once. */
    public static PromisedGuests ask(ClusterConfig config) {
        Map<String, GuardAnswer> answers = new ConcurrentHashMap<>();
        try (NodeHttp http = new NodeHttp();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String node : config.nodes()) {
                threads.execute(() -> http.get(config.addressOf(node), GuardAnswer.PATH)
                        .flatMap(answer -> GuardAnswer.parse(answer.text()))
                        .ifPresent(answer -> answers.put(node, answer)));
            }
        }
        return of(config.clusterId(), config.nodes(), answers);
    }

    /** A node of another cluster may have taken an address. */
    static PromisedGuests of(String clusterId, List<String> nodes, Map<String, GuardAnswer> answers) {
        Map<String, List<String>> byNode = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        for (String node : nodes) {
            GuardAnswer answer = answers.get(node);
            if (answer == null || !answer.clusterId().equals(clusterId)) {
                silent.add(node);
            } else if (answer.onPromises()) {
                byNode.put(node, answer.guests());
            }
        }
        return new PromisedGuests(byNode, silent);
    }

    public List<String> guests() {
        return byNode.values().stream().flatMap(List::stream).sorted().toList();
    }

    /** Empty if no node says that it is on promises. */
    public Optional<String> says() {
        if (byNode.isEmpty()) {
            return Optional.empty();
        }
        List<String> places = new ArrayList<>();
        byNode.forEach((node, guests) -> guests.forEach(guest -> places.add(guest + " on " + node)));
        String who = places.isEmpty()
                ? "The leases of " + String.join(", ", byNode.keySet()) + " last on promises; no guest runs there"
                : "Guests run on promises: " + String.join(", ", places.subList(0, Math.min(MOST_NAMED, places.size())))
                        + (places.size() > MOST_NAMED ? " and " + (places.size() - MOST_NAMED) + " more" : "");
        return Optional.of(who + (silent.isEmpty() ? "" : ". No answer from " + String.join(", ", silent))
                + ". Nothing restarts or fails over until the log is back");
    }

    /** What it is to whoever asks whether all is well. */
    public Optional<Finding> finding() {
        return says().map(says -> new Finding(
                Finding.Area.LOG,
                Finding.CLUSTER,
                true,
                says,
                "leave the hosts on, and check the brokers' disks, ports and certificates with 'doctor'"));
    }
}
