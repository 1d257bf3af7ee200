package dev.holdfast.storage.spill;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the items of a growing list by their keys. Callers mostly ask in the list's order, and only the others need a hash table. */
public final class KeyIndex<T> {
    private final List<T> items;
    private final Function<T, String> keyOf;
    private final IntPredicate isPresent;
    private final Spill spill;
    private @Nullable HashIndex table;
    private int indexed;
    private int recent = -1;
    private @Nullable String recentKey;

    public KeyIndex(List<T> items, Function<T, String> keyOf) {
        this(items, keyOf, _ -> true, Spill.current());
    }

    KeyIndex(List<T> items, Function<T, String> keyOf, IntPredicate isPresent, Spill spill) {
        this.items = items;
        this.keyOf = keyOf;
        this.isPresent = isPresent;
        this.spill = spill;
    }

    /** The place of the item with that key; -1 if there is none. */
    public synchronized int indexOf(String key) {
        if (key.equals(recentKey) && isPresent.test(recent)) {
            return recent;
        }
        int found = has(recent + 1, key)
                ? recent + 1
                : (int) table().find(HashIndex.hash(key), index -> has((int) index, key));
        if (found >= 0) {
            recent = found;
            recentKey = key;
        }
        return found;
    }

    private boolean has(int index, String key) {
        return index < items.size()
                && isPresent.test(index)
                && keyOf.apply(items.get(index)).equals(key);
    }

    private HashIndex table() {
        table = table == null ? new HashIndex(spill, items.size()) : table;
        for (; indexed < items.size(); indexed++) {
            table.add(HashIndex.hash(keyOf.apply(items.get(indexed))), indexed);
        }
        return table;
    }
}
