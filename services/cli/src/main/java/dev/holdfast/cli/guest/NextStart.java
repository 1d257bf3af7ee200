package dev.holdfast.cli.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.recovery.spec.GuestSpecText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Which changes of a specification a running guest takes on only when it is started again. */
final class NextStart {

    /** What the cluster decides by, and the probe. All else the node knows from the order that started the guest. */
    private static final Set<String> AT_ONCE = Set.of(
            "probe", "restart", "maxDataLoss", "requestedState", "nodes", "drill", "replication.keepDivergent", "replication.targets",
            "backup");

    private NextStart() {}

    /** Names of the fields, as in the file; none if the guest does not run. */
    static List<String> of(GuestState known, GuestSpec changed) {
        return known.runners().isEmpty() ? List.of() : between(known.spec(), changed);
    }

    static List<String> between(GuestSpec running, GuestSpec changed) {
        List<String> later = new ArrayList<>();
        Map<String, Object> before = GuestSpecText.fields(running);
        Map<String, Object> after = GuestSpecText.fields(changed);
        for (String field : inOrder(before, after)) {
            if (field.equals("replication")) {
                later.addAll(differing("replication.", section(before), section(after)));
            } else if (!AT_ONCE.contains(field) && !Objects.equals(before.get(field), after.get(field))) {
                later.add(field);
            }
        }
        return later;
    }

    private static List<String> differing(String prefix, Map<?, ?> before, Map<?, ?> after) {
        Set<String> all = new TreeSet<>();
        before.keySet().forEach(key -> all.add(key.toString()));
        after.keySet().forEach(key -> all.add(key.toString()));
        return all.stream()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(key -> prefix + key)
                .filter(field -> !AT_ONCE.contains(field))
                .toList();
    }

    private static Map<?, ?> section(Map<String, Object> fields) {
        return (Map<?, ?>) fields.get("replication");
    }

    private static List<String> inOrder(Map<String, Object> before, Map<String, Object> after) {
        List<String> all = new ArrayList<>(after.keySet());
        before.keySet().stream().filter(field -> !after.containsKey(field)).forEach(all::add);
        return all;
    }
}
