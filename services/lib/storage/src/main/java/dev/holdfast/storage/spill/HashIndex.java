package dev.holdfast.storage.spill;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;

/** Finds numbers by a hash, with open addressing. Not for several threads at once. */
public final class HashIndex {
    public static final long NOTHING = -1;

    /** A hash, and its number plus one. */
    private static final int SLOT = 2 * Long.BYTES;

    private static final int FEWEST_SLOTS = 256;
    /** 2 MiB, which is enough for the blocks of a volume of 6 GiB. */
    private static final int PAGES = 512;
    /** Unknown to guests and other nodes, so they cannot choose names or blocks that collide. */
    private static final long SEED = ThreadLocalRandom.current().nextLong();

    private final Spill spill;
    private PagedFile slots;
    private long capacity;
    private long size;

    public HashIndex(Spill spill, long expected) {
        this.spill = spill;
        this.slots = new PagedFile(spill, PAGES);
        this.capacity = Math.max(FEWEST_SLOTS, Long.highestOneBit(expected * 4 / 3) * 2);
    }

    public static long hash(long... words) {
        long hash = SEED;
        for (long word : words) {
            hash = mix(hash ^ word);
        }
        return hash;
    }

    static long hash(String text) {
        long hash = SEED;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash ^ text.charAt(i));
        }
        return hash;
    }

    /** The factor is 2^64 divided by the golden ratio. */
    private static long mix(long value) {
        long product = value * 0x9e3779b97f4a7c15L;
        return product ^ product >>> Integer.SIZE;
    }

    /** A number with that hash which the test accepts, or {@link #NOTHING}. */
    public long find(long hash, LongPredicate isWanted) {
        for (long slot = home(hash); number(slots, slot) != NOTHING; slot = (slot + 1) % capacity) {
            long number = number(slots, slot);
            if (slots.getLong(slot * SLOT) == hash && isWanted.test(number)) {
                return number;
            }
        }
        return NOTHING;
    }

    /** @param number not negative */
    public void add(long hash, long number) {
        if (++size > capacity * 3 / 4) {
            grow();
        }
        place(hash, number);
    }

    private void place(long hash, long number) {
        long slot = home(hash);
        while (number(slots, slot) != NOTHING) {
            slot = (slot + 1) % capacity;
        }
        slots.putLong(slot * SLOT, hash);
        slots.putLong(slot * SLOT + Long.BYTES, number + 1);
    }

    /** By the highest bits, so that growing reads and writes both files in order. */
    private long home(long hash) {
        return Math.unsignedMultiplyHigh(hash, capacity);
    }

    private void grow() {
        PagedFile before = slots;
        slots = new PagedFile(spill, PAGES);
        capacity *= 2;
        for (long slot = 0; slot < capacity / 2; slot++) {
            if (number(before, slot) != NOTHING) {
                place(before.getLong(slot * SLOT), number(before, slot));
            }
        }
    }

    private static long number(PagedFile from, long slot) {
        return from.getLong(slot * SLOT + Long.BYTES) - 1;
    }
}
