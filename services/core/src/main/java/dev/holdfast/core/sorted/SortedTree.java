package dev.holdfast.core.sorted;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * A map in key order that nobody can change: a B+ tree. A changed copy shares all with the original but the way to one key, so it
 * costs about the same for 50 entries and for 50,000. A map of up to {@link #WIDTH} entries is one leaf: two plain arrays.
 *
 * <p>A branch holds subtrees in the place of values. Subtree i has the keys from {@code keys[i]} on; the first one also has all
 * smaller keys, so a branch's first key says nothing. Empty subtrees are dropped and thin ones are not merged: the height is at
 * most that of the largest size the map had.
 */
public final class SortedTree<V> extends AbstractMap<String, V> {

    private static final int WIDTH = 32;
    private static final SortedTree<?> EMPTY = new SortedTree<>(new String[0], new Object[0], true, 0);

    private final String[] keys;
    private final Object[] slots;
    private final boolean leaf;
    private final int size;

    /** A map that keeps its entries in such a tree. */
    public interface Holder<V> extends Map<String, V> {
        SortedTree<V> tree();
    }

    private SortedTree(String[] keys, Object[] slots, boolean leaf, int size) {
        this.keys = keys;
        this.slots = slots;
        this.leaf = leaf;
        this.size = size;
    }

    @SuppressWarnings("unchecked")
    public static <V> SortedTree<V> empty() {
        return (SortedTree<V>) EMPTY;
    }

    /** @param entries with keys in their natural order */
    static <V> SortedTree<V> of(Map<String, V> entries) {
        if (entries.isEmpty()) {
            return empty();
        }
        return new SortedTree<V>(
                        entries.keySet().toArray(new String[0]),
                        entries.values().toArray(),
                        true,
                        entries.size())
                .narrowed();
    }

    /** With one entry put or replaced. */
    public SortedTree<V> with(String key, V value) {
        return inserted(key, value).narrowed();
    }

    /** Without that key; this map if it has none. */
    public SortedTree<V> without(String key) {
        SortedTree<V> left = removed(key);
        while (!left.leaf && left.slots.length == 1) {
            left = left.child(0);
        }
        return left.size == 0 ? empty() : left;
    }

    /** Adds, in order, the keys for which the other map has no entry or another object. Shared subtrees are not read. */
    void addKeysNotIn(SortedTree<V> other, List<String> found) {
        if (this == other) {
            return;
        }
        if (leaf) {
            for (int at = 0; at < keys.length; at++) {
                if (other.get(keys[at]) != slots[at] || slots[at] == null && !other.containsKey(keys[at])) {
                    found.add(keys[at]);
                }
            }
            return;
        }
        boolean sameRanges = !other.leaf && keys == other.keys;
        for (int at = 0; at < slots.length; at++) {
            child(at).addKeysNotIn(sameRanges ? other.child(at) : other, found);
        }
    }

    /** The result may be one slot too wide; whoever holds it splits it. */
    private SortedTree<V> inserted(String key, V value) {
        if (leaf) {
            int at = Arrays.binarySearch(keys, key);
            return at >= 0
                    ? new SortedTree<>(keys, replaced(slots, at, value), true, size)
                    : new SortedTree<>(added(keys, -at - 1, key), added(slots, -at - 1, value), true, size + 1);
        }
        int at = childFor(key);
        SortedTree<V> next = child(at).inserted(key, value);
        int total = size - child(at).size + next.size;
        if (next.slots.length <= WIDTH) {
            return new SortedTree<>(keys, replaced(slots, at, next), false, total);
        }
        SortedTree<V> upper = next.part(WIDTH / 2, next.slots.length);
        Object[] halves = added(replaced(slots, at, next.part(0, WIDTH / 2)), at + 1, upper);
        return new SortedTree<>(added(keys, at + 1, upper.keys[0]), halves, false, total);
    }

    private SortedTree<V> removed(String key) {
        int at = leaf ? Arrays.binarySearch(keys, key) : childFor(key);
        if (at < 0) {
            return this;
        }
        if (!leaf) {
            SortedTree<V> next = child(at).removed(key);
            if (next == child(at)) {
                return this;
            }
            if (next.size > 0) {
                return new SortedTree<>(keys, replaced(slots, at, next), false, size - 1);
            }
        }
        return new SortedTree<>(dropped(keys, at), dropped(slots, at), leaf, size - 1);
    }

    /** A root that is too wide becomes a branch over its parts. */
    private SortedTree<V> narrowed() {
        if (slots.length <= WIDTH) {
            return this;
        }
        int count = Math.ceilDiv(slots.length, WIDTH);
        String[] firsts = new String[count];
        Object[] parts = new Object[count];
        for (int at = 0; at < count; at++) {
            firsts[at] = keys[at * WIDTH];
            parts[at] = part(at * WIDTH, Math.min(slots.length, (at + 1) * WIDTH));
        }
        return new SortedTree<V>(firsts, parts, false, size).narrowed();
    }

    private SortedTree<V> part(int from, int to) {
        int entries = 0;
        for (int at = from; at < to; at++) {
            entries += leaf ? 1 : child(at).size;
        }
        return new SortedTree<>(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(slots, from, to), leaf, entries);
    }

    private int childFor(String key) {
        int at = Arrays.binarySearch(keys, 1, keys.length, key);
        return at >= 0 ? at : -at - 2;
    }

    private SortedTree<V> leafFor(String key) {
        SortedTree<V> tree = this;
        while (!tree.leaf) {
            tree = tree.child(tree.childFor(key));
        }
        return tree;
    }

    /** All entries in one leaf of any width, to go through them. */
    private SortedTree<V> flat() {
        if (leaf) {
            return this;
        }
        SortedTree<V> all = new SortedTree<>(new String[size], new Object[size], true, size);
        copyInto(all, 0);
        return all;
    }

    private void copyInto(SortedTree<V> all, int from) {
        if (leaf) {
            System.arraycopy(keys, 0, all.keys, from, size);
            System.arraycopy(slots, 0, all.slots, from, size);
            return;
        }
        int next = from;
        for (int at = 0; at < slots.length; at++) {
            child(at).copyInto(all, next);
            next += child(at).size;
        }
    }

    @SuppressWarnings("unchecked")
    private SortedTree<V> child(int at) {
        return (SortedTree<V>) slots[at];
    }

    @SuppressWarnings("unchecked")
    private V value(int at) {
        return (V) slots[at];
    }

    private static Object[] replaced(Object[] elements, int at, Object element) {
        Object[] others = elements.clone();
        others[at] = element;
        return others;
    }

    private static <T> T[] added(T[] elements, int at, T element) {
        T[] more = Arrays.copyOf(elements, elements.length + 1);
        System.arraycopy(elements, at, more, at + 1, elements.length - at);
        more[at] = element;
        return more;
    }

    private static <T> T[] dropped(T[] elements, int at) {
        T[] fewer = Arrays.copyOf(elements, elements.length - 1);
        System.arraycopy(elements, at + 1, fewer, at, fewer.length - at);
        return fewer;
    }

    @Override
    public V get(Object key) {
        SortedTree<V> tree = leafFor((String) key);
        int at = Arrays.binarySearch(tree.keys, key);
        return at < 0 ? null : tree.value(at);
    }

    @Override
    public boolean containsKey(Object key) {
        return Arrays.binarySearch(leafFor((String) key).keys, key) >= 0;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new Entries();
    }

    /** The keys in order, without an entry made for each. */
    public List<String> keyList() {
        return Collections.unmodifiableList(Arrays.asList(flat().keys));
    }

    @Override
    @SuppressWarnings("unchecked")
    public Collection<V> values() {
        return (Collection<V>) Collections.unmodifiableList(Arrays.asList(flat().slots));
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof SortedTree<?> tree)) {
            return super.equals(other);
        }
        if (this == tree || size != tree.size) {
            return this == tree;
        }
        SortedTree<?> mine = flat();
        SortedTree<?> theirs = tree.flat();
        return Arrays.equals(mine.keys, theirs.keys) && Arrays.equals(mine.slots, theirs.slots);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    /** The entries in key order. */
    private final class Entries extends AbstractSet<Entry<String, V>> {

        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<Entry<String, V>> iterator() {
            SortedTree<V> all = flat();
            return new Iterator<>() {
                private int next;

                @Override
                public boolean hasNext() {
                    return next < size;
                }

                @Override
                public Entry<String, V> next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException("the map ends here");
                    }
                    next++;
                    return new SimpleImmutableEntry<>(all.keys[next - 1], all.value(next - 1));
                }
            };
        }
    }
}
