package dev.holdfast.console.live;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Keeps the values that were used last, up to a limit. For any thread. */
public final class Recent<K, V> {

    private final SequencedMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
    private final int limit;

    public Recent(int limit) {
        this.limit = limit;
    }

    public synchronized Optional<V> get(K key) {
        return Optional.ofNullable(values.get(key));
    }

    /** The value that is kept, or else a new one, which must be quick to make. */
    public synchronized V get(K key, Supplier<V> first) {
        V value = get(key).orElseGet(first);
        put(key, value);
        return value;
    }

    public synchronized void put(K key, V value) {
        values.put(key, value);
        if (values.size() > limit) {
            values.pollFirstEntry();
        }
    }
}
