package dev.holdfast.core.sorted;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Immutable copies in key order. Decisions iterate over them, and a decision must not depend on the hash seed of
 * the process that takes it, as {@code Map.copyOf} would make it.
 */
public final class Sorted {

    private Sorted() {}

    /** The same map if it is such a copy already: state is copied with every beat. */
    public static <V> Map<String, V> map(Map<String, V> entries) {
        return tree(entries);
    }

    static <V> SortedTree<V> tree(Map<String, V> entries) {
        if (entries instanceof SortedTree<V> tree) {
            return tree;
        }
        if (entries instanceof SortedTree.Holder<V> holder) {
            return holder.tree();
        }
        return SortedTree.of(entries.size() > 1 ? sorted(entries) : entries);
    }

    private static <V> Map<String, V> sorted(Map<String, V> entries) {
        return entries instanceof TreeMap<String, V> tree && tree.comparator() == null ? tree : new TreeMap<>(entries);
    }

    public static SortedSet<String> set(Collection<String> elements) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(elements));
    }

    /** The map with one entry put or replaced. */
    public static <V> Map<String, V> with(Map<String, V> entries, String key, V value) {
        return tree(entries).with(key, value);
    }

    /** The map without that key. */
    public static <V> Map<String, V> without(Map<String, V> entries, String key) {
        return tree(entries).without(key);
    }

    /**
     * The keys of {@code entries}, in order, for which {@code other} has no entry or not the very same object. Quick if one map
     * was made from the other.
     */
    public static <V> List<String> keysNotSharedWith(Map<String, V> entries, Map<String, V> other) {
        List<String> keys = new ArrayList<>();
        tree(entries).addKeysNotIn(tree(other), keys);
        return keys;
    }
}
