package dev.holdfast.storage.spill;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A list that only grows. Reading it in order is fastest. */
public final class SpillList<T> extends AbstractList<T> {
    /** The position of every such item is in memory. */
    private static final int STRIDE = 16;

    private final Codec<T> codec;
    private final PagedFile bytes;
    private final DataOutputStream out;
    private final PagedFile.Input cursor;
    private final DataInputStream in;
    private final Map<Integer, InMemory<T>> inMemory = new HashMap<>();
    private long[] positions = new long[1];
    private int size;
    private int next;
    private @Nullable T beforeNext;

    /** @param end the position of the item after it */
    private record InMemory<T>(T item, long end) {}

    public SpillList(Codec<T> codec) {
        this(codec, new PagedFile(Spill.current()));
    }

    SpillList(Codec<T> codec, PagedFile bytes) {
        this.codec = codec;
        this.bytes = bytes;
        this.out = new DataOutputStream(bytes.output());
        this.cursor = bytes.input();
        this.in = new DataInputStream(cursor);
    }

    /** The items that those bytes hold between two positions. Each is read once now, and must lie in that range. */
    public static <T> SpillList<T> over(PagedFile bytes, long from, long to, int count, Codec<T> codec)
            throws IOException {
        SpillList<T> list = new SpillList<>(codec, bytes);
        list.cursor.seek(from);
        while (list.size < count) {
            long position = list.cursor.position();
            T item = codec.read(list.in);
            list.note(item, position, list.cursor.position());
        }
        if (list.cursor.position() != to) {
            throw new EOFException("its entries end at byte " + list.cursor.position() + ", not at " + to);
        }
        list.next = count;
        return list;
    }

    @Override
    public synchronized boolean add(T item) {
        long position = bytes.length();
        try {
            if (!codec.staysInMemory(item)) {
                codec.write(out, item);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        note(item, position, bytes.length());
        return true;
    }

    private void note(T item, long position, long end) {
        if (size % STRIDE == 0) {
            positions = size / STRIDE < positions.length ? positions : Arrays.copyOf(positions, positions.length * 2);
            positions[size / STRIDE] = position;
        }
        if (codec.staysInMemory(item)) {
            inMemory.put(size, new InMemory<>(item, end));
        }
        size++;
    }

    @Override
    public synchronized T get(int index) {
        Objects.checkIndex(index, size);
        if (index == next - 1 && beforeNext != null) {
            return beforeNext;
        }
        if (index < next || index / STRIDE != next / STRIDE) {
            next = index - index % STRIDE;
            cursor.seek(positions[index / STRIDE]);
        }
        T item = readNext();
        while (next <= index) {
            item = readNext();
        }
        return item;
    }

    private T readNext() {
        InMemory<T> kept = inMemory.isEmpty() ? null : inMemory.get(next);
        int index = next;
        // If the disk fails, the cursor stands anywhere, and the next call must set it again.
        next = Integer.MAX_VALUE;
        try {
            T item = kept == null ? codec.read(in) : kept.item();
            if (kept != null) {
                cursor.seek(kept.end());
            }
            next = index + 1;
            beforeNext = item;
            return item;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public synchronized int size() {
        return size;
    }
}
