package dev.holdfast.storage.capture;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.NullMarked;

/**
 * A table of 64-bit fingerprints, each with the number under which it was added. It takes 17 bytes for each, outside the heap. One
 * thread fills it, and then several may search it.
 */
@NullMarked
final class Fingerprints implements AutoCloseable {
    private final Arena arena = Arena.ofShared();
    private final MemorySegment values;
    /** Open addressing. A slot holds a number plus one, or zero if it is free. */
    private final MemorySegment slots;

    private final MemorySegment marks;
    private final long slotCount;

    Fingerprints(int capacity) {
        slotCount = 2L * capacity + 1;
        values = arena.allocate(JAVA_LONG, capacity);
        slots = arena.allocate(JAVA_INT, slotCount);
        marks = arena.allocate(capacity);
    }

    void add(int number, long fingerprint) {
        long slot = Long.remainderUnsigned(fingerprint, slotCount);
        while (slots.getAtIndex(JAVA_INT, slot) != 0) {
            slot = (slot + 1) % slotCount;
        }
        slots.setAtIndex(JAVA_INT, slot, number + 1);
        values.setAtIndex(JAVA_LONG, number, fingerprint);
    }

    /** Marks that fingerprint, and returns whether the table has it. */
    boolean mark(long fingerprint) {
        for (long slot = Long.remainderUnsigned(fingerprint, slotCount); ; slot = (slot + 1) % slotCount) {
            int number = slots.getAtIndex(JAVA_INT, slot) - 1;
            if (number < 0) {
                return false;
            }
            if (values.getAtIndex(JAVA_LONG, number) == fingerprint) {
                marks.set(JAVA_BYTE, number, (byte) 1);
                return true;
            }
        }
    }

    boolean isMarked(int number) {
        return marks.get(JAVA_BYTE, number) != 0;
    }

    @Override
    public void close() {
        arena.close();
    }
}
