package dev.holdfast.storage.spill;

import dev.holdfast.storage.manifest.Entry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.BitSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A map in the order in which its values were put. Nothing can be removed, and a value that was read is a copy. */
public final class SpillMap<V> extends AbstractMap<String, V> {
    private final SpillList<Entry<String, V>> entries;
    private final BitSet replaced = new BitSet();
    private final KeyIndex<Entry<String, V>> index;
    private int size;

    public SpillMap(Codec<V> values) {
        this(values, Spill.current());
    }

    public SpillMap(Codec<V> values, Spill spill) {
        this.entries = new SpillList<>(new EntryCodec<>(values), new PagedFile(spill));
        this.index = new KeyIndex<>(entries, Entry::getKey, place -> !replaced.get(place), spill);
    }

    private record EntryCodec<V>(Codec<V> values) implements Codec<Entry<String, V>> {
        @Override
        public void write(DataOutputStream out, Entry<String, V> entry) throws IOException {
            out.writeUTF(entry.getKey());
            values.write(out, entry.getValue());
        }

        @Override
        public Entry<String, V> read(DataInputStream in) throws IOException {
            return Map.entry(in.readUTF(), values.read(in));
        }

        @Override
        public boolean staysInMemory(Entry<String, V> entry) {
            return values.staysInMemory(entry.getValue());
        }
    }

    /** For a key that is certainly new. It is much faster than {@link #put}. */
    public synchronized void add(String key, V value) {
        entries.add(Map.entry(key, value));
        size++;
    }

    @Override
    public synchronized @Nullable V put(String key, V value) {
        int place = index.indexOf(key);
        V before = place < 0 ? null : entries.get(place).getValue();
        add(key, value);
        if (place >= 0) {
            replaced.set(place);
            size--;
        }
        return before;
    }

    @Override
    public synchronized @Nullable V get(Object key) {
        int place = size > 0 && key instanceof String text ? index.indexOf(text) : -1;
        return place < 0 ? null : entries.get(place).getValue();
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public synchronized int size() {
        return size;
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, V>> iterator() {
                return new Entries();
            }

            @Override
            public int size() {
                return SpillMap.this.size();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, V>> {
        private int place = replaced.nextClearBit(0);

        @Override
        public boolean hasNext() {
            return place < entries.size();
        }

        @Override
        public Entry<String, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Entry<String, V> entry = entries.get(place);
            place = replaced.nextClearBit(place + 1);
            return entry;
        }
    }
}
