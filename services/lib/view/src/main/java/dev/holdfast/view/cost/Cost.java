package dev.holdfast.view.cost;

import dev.holdfast.view.output.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an act would cost.
 *
 * @param ends guests that would stop, and not start again until a person helps
 * @param stays guests that should leave their node and cannot; they run on
 * @param restarts machines that would shut down and boot, although nobody has asked for that
 * @param unprotected guests that the loss of their node would then end, or set far back
 * @param votes what is left of the voters, as a sentence; empty if one more may fail without harm, or the act risks no vote
 * @param isRefused whether a guest would end in a way that the act does not mean
 * @param isRefusedByCluster whether the decision maker refuses the request by its own rules
 */
public record Cost(
        List<Item> ends,
        List<Item> stays,
        List<Item> restarts,
        List<Item> unprotected,
        boolean losesQuorum,
        String votes,
        boolean isRefused,
        boolean isRefusedByCluster) {

    /** Of an act that costs nothing. */
    public static final Cost NONE = new Cost(List.of(), List.of(), List.of(), List.of(), false, "", false, false);

    private static final int GUESTS_NAMED = 20;
    private static final int REASONS_NAMED = 10;

    /** A guest, and why it is affected. Guests with the same reason share a sentence. */
    public record Item(String guest, String reason) {}

    public Cost {
        ends = List.copyOf(ends);
        stays = List.copyOf(stays);
        restarts = List.copyOf(restarts);
        unprotected = List.copyOf(unprotected);
    }

    /** The names of those guests. */
    public static List<String> names(List<Item> items) {
        return items.stream().map(Item::guest).toList();
    }

    /** What would end, a sentence each. */
    public List<String> losses() {
        return Stream.concat(losesQuorum ? Stream.of(votes) : Stream.empty(), sentences(ends, "would end", "would end"))
                .toList();
    }

    /** All of it, a sentence each. */
    public List<String> warnings() {
        return Stream.of(
                        losses().stream(),
                        sentences(stays, "cannot move now", "cannot move now"),
                        restartWarnings(restarts).stream(),
                        sentences(unprotected, "is left unprotected", "are left unprotected"),
                        Stream.of(votes).filter(sentence -> !losesQuorum && !sentence.isEmpty()))
                .flatMap(Function.identity())
                .toList();
    }

    /** That those machines would restart, a sentence for each reason. */
    public static List<String> restartWarnings(List<Item> restarts) {
        return sentences(restarts, "would restart", "would restart").toList();
    }

    /** For {@code -o json}. Its lists name every guest. */
    public Fields fields() {
        return Fields.of("ends", names(ends))
                .and("restarts", names(restarts))
                .and("unprotected", names(unprotected))
                .and("losesQuorum", losesQuorum)
                .and("warnings", warnings());
    }

    /** The first twenty names, and how many more there are. */
    public static String some(List<String> guests) {
        return String.join(", ", guests.subList(0, Math.min(GUESTS_NAMED, guests.size())))
                + (guests.size() > GUESTS_NAMED ? " and " + (guests.size() - GUESTS_NAMED) + " more" : "");
    }

    private static Stream<String> sentences(List<Item> items, String one, String several) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (Item item : items) {
            String reason = ": " + item.reason();
            boolean fits = byReason.size() < REASONS_NAMED || byReason.containsKey(reason);
            byReason.computeIfAbsent(fits ? reason : "", _ -> new ArrayList<>()).add(item.guest());
        }
        return byReason.entrySet().stream()
                .map(group -> (group.getValue().size() == 1
                                ? "Guest " + group.getValue().getFirst() + " " + one
                                : "Guests " + some(group.getValue()) + " " + several)
                        + group.getKey() + ".");
    }
}
