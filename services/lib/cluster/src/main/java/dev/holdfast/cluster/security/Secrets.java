package dev.holdfast.cluster.security;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.spec.MaskedSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes secrets out of free text: a guest's program may repeat in an error what its specification gave it, and the
 * text outlives the specification. Immutable.
 */
public final class Secrets {

    /** Masks only what looks like a password. */
    public static final Secrets NONE = new Secrets(Map.of(), Set.of());

    /** So many specifications are kept beside those that were added last. */
    static final int MOST_EARLIER = 1_000;

    /** Shorter values are ordinary words and numbers more often than secrets. */
    private static final int SHORTEST_VALUE = 8;

    private static final int SHORTEST_PASSWORD = 4;

    /** The oldest first. */
    private final Map<GuestSpec, List<String>> bySpec;

    private final Set<String> nodes;

    /** The longest first, as one may hold another. */
    private final List<String> values;

    private Secrets(Map<GuestSpec, List<String>> bySpec, Set<String> nodes) {
        this.bySpec = bySpec;
        this.nodes = nodes;
        // Masking a name would hide whom a text is about, and tell that the name is the secret.
        String names = Stream.concat(bySpec.keySet().stream().map(GuestSpec::name), nodes.stream())
                .collect(Collectors.joining("\0"));
        this.values = bySpec.values().stream()
                .flatMap(List::stream)
                .distinct()
                .filter(value -> value.length() >= SHORTEST_PASSWORD && !names.contains(value))
                .sorted(Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Those of one guest. */
    public static Secrets of(GuestSpec spec) {
        return new Secrets(Map.of(spec, values(spec)), Set.of());
    }

    /** These, and those of the guests that the decisions declare and that the state holds. */
    public Secrets with(List<Decision> decisions, ClusterState state) {
        List<GuestSpec> specs = new ArrayList<>();
        for (Decision decision : decisions) {
            if (decision.event() instanceof GuestEvent.GuestDeclared declared) {
                specs.add(declared.spec());
            }
        }
        state.guests().values().forEach(guest -> specs.add(guest.spec()));
        if (bySpec.keySet().containsAll(specs)
                && nodes.containsAll(state.nodes().keySet())) {
            return this;
        }
        SequencedMap<GuestSpec, List<String>> all = new LinkedHashMap<>(bySpec);
        specs.forEach(spec -> all.putLast(spec, all.containsKey(spec) ? all.get(spec) : values(spec)));
        int most = MOST_EARLIER + new HashSet<>(specs).size();
        while (all.size() > most) {
            all.pollFirstEntry();
        }
        return new Secrets(all, Set.copyOf(state.nodes().keySet()));
    }

    /** Empty for null. */
    public String masked(String text) {
        if (text == null || text.isEmpty()) {
            return "";
        }
        String masked = text;
        for (String value : values) {
            masked = masked.replace(value, Passwords.MASK);
        }
        return Passwords.masked(masked);
    }

    private static List<String> values(GuestSpec spec) {
        List<String> values = new ArrayList<>();
        MaskedSpec.of(spec, password -> {
            values.add(password);
            return Passwords.MASK;
        });
        spec.environment().values().stream()
                .filter(value -> value.length() >= SHORTEST_VALUE)
                .forEach(values::add);
        if (spec.probe() instanceof ProbeSpec.Sql sql) {
            values.add(sql.url());
        }
        return values;
    }
}
