package dev.holdfast.console.act;

import java.util.LinkedHashMap;
import java.util.Optional;

/** Keeps the values that were put last, up to a limit. For any thread. */
final class Recent<V> {

    private final LinkedHashMap<String, V> values = new LinkedHashMap<>();
    private final int limit;

    Recent(int limit) {
        this.limit = limit;
    }

    synchronized Optional<V> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    synchronized void put(String key, V value) {
        values.putLast(key, value);
        if (values.size() > limit) {
            values.pollFirstEntry();
        }
    }
}
