package dev.holdfast.console.history;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Keeps the values that were used last. For any thread. */
final class Newest<K, V> {

    private final SequencedMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
    private final int most;

    Newest(int most) {
        this.most = most;
    }

    /** Null if it is not kept. */
    synchronized V get(K key) {
        return values.get(key);
    }

    /** The value that is kept, or else a new one, which must be quick to make. */
    synchronized V get(K key, Supplier<V> first) {
        V value = values.computeIfAbsent(key, absent -> first.get());
        if (values.size() > most) {
            values.pollFirstEntry();
        }
        return value;
    }
}
