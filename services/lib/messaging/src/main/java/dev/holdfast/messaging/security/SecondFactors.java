package dev.holdfast.messaging.security;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who has a second factor. Its secret is on no topic: only the voters hold it.
 *
 * @param required whether everybody who may change something needs one
 */
public record SecondFactors(boolean required, Map<String, Factor> people) {

    public static final SecondFactors NONE = new SecondFactors(false, Map.of());

    /**
     * One person's factor.
     *
     * @param id the hash of its random key
     * @param since ISO 8601
     */
    public record Factor(String id, String since) {}

    public SecondFactors {
        people = Collections.unmodifiableMap(new TreeMap<>(people));
    }

    public Optional<Factor> of(String name) {
        return Optional.ofNullable(people.get(name));
    }

    /** Whoever has a factor needs it, also while it is not required of all. */
    public boolean isNeededBy(String name, Role role) {
        return people.containsKey(name) || required && role != Role.LOOK;
    }

    public Set<String> ids() {
        return people.values().stream().map(Factor::id).collect(Collectors.toSet());
    }

    /** @param factor empty to remove it */
    public SecondFactors with(String name, Optional<Factor> factor) {
        Map<String, Factor> next = new TreeMap<>(people);
        next.compute(name, (_, _) -> factor.orElse(null));
        return new SecondFactors(required, next);
    }

    public SecondFactors withRequired(boolean next) {
        return new SecondFactors(next, people);
    }

    SecondFactors onlyOf(Set<String> names) {
        Map<String, Factor> next = new TreeMap<>(people);
        next.keySet().retainAll(names);
        return new SecondFactors(required, next);
    }
}
