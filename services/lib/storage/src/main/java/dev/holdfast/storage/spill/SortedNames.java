package dev.holdfast.storage.spill;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sorts the names of one folder, however many they are, by merging sorted runs. It is filled first, and then read once. */
public final class SortedNames {
    private static final int RUN_BYTES = 2 << 20;
    private static final int BYTES_OF_A_STRING = 56;

    private final List<String> run = new ArrayList<>();
    private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::name));
    private @Nullable SpillList<String> spilled;
    private int runBytes;

    private record Head(String name, Iterator<String> rest) {}

    public void add(String name) {
        run.add(name);
        runBytes += BYTES_OF_A_STRING + name.length();
        if (runBytes > RUN_BYTES) {
            SpillList<String> all = spilled == null ? new SpillList<>(Codec.TEXT) : spilled;
            spilled = all;
            run.sort(null);
            int first = all.size();
            all.addAll(run);
            offer(IntStream.range(first, all.size()).mapToObj(all::get).iterator());
            run.clear();
            runBytes = 0;
        }
    }

    public Iterable<String> sorted() {
        run.sort(null);
        offer(run.iterator());
        return () -> new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !heads.isEmpty();
            }

            @Override
            public String next() {
                Head least = heads.remove();
                offer(least.rest());
                return least.name();
            }
        };
    }

    private void offer(Iterator<String> names) {
        if (names.hasNext()) {
            heads.add(new Head(names.next(), names));
        }
    }
}
