package dev.holdfast.audit.seek;

import dev.holdfast.audit.seek.JournalLog.Stored;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a log in pages and caches the newest reads, so that a search and the fold after it read each record once. */
final class Pages {

    /** Offsets in one page. */
    static final int SIZE = 32;

    /** A scan starts with one page and doubles each read up to this many. */
    private static final int LONGEST_READ = 32;

    /** Enough for three checkpoint intervals with a transaction marker after each entry. */
    private static final int CACHED = 4_096;

    private final JournalLog log;
    private final Map<Long, List<Stored>> cache = new LinkedHashMap<>(CACHED, 1, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, List<Stored>> eldest) {
            return size() > CACHED;
        }
    };

    Pages(JournalLog log) {
        this.log = log;
    }

    /** The records at that offset and after it. */
    Stream<Stored> forward(long from) {
        return stream(new Scan(from / SIZE, 1)).filter(stored -> stored.offset() >= from);
    }

    /** The records before that offset, newest first. */
    Stream<Stored> backward(long before) {
        return stream(new Scan(before / SIZE, -1)).filter(stored -> stored.offset() < before);
    }

    private static Stream<Stored> stream(Scan scan) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(scan, Spliterator.ORDERED), false);
    }

    private boolean exists(long page) {
        return page >= log.begin() / SIZE && page <= log.end() / SIZE;
    }

    /** Reads up to {@code count} pages from that one on, and stops at one that is cached. */
    private void load(long page, int direction, int count) {
        long far = page;
        for (int i = 1; i < count && exists(far + direction) && !cache.containsKey(far + direction); i++) {
            far += direction;
        }
        long first = Math.min(page, far);
        long last = Math.max(page, far);
        Map<Long, List<Stored>> read =
                log.read(Math.max(first * SIZE, log.begin()), Math.min((last + 1) * SIZE, log.end())).stream()
                        .collect(Collectors.groupingBy(stored -> stored.offset() / SIZE));
        for (long each = first; each <= last; each++) {
            cache.put(each, read.getOrDefault(each, List.of()));
        }
    }

    private final class Scan implements Iterator<Stored> {

        private final int direction;
        private long page;
        private int ahead = 1;
        private Iterator<Stored> records = Collections.emptyIterator();

        Scan(long page, int direction) {
            this.page = page;
            this.direction = direction;
        }

        @Override
        public boolean hasNext() {
            for (; !records.hasNext() && exists(page); page += direction) {
                if (!cache.containsKey(page)) {
                    load(page, direction, ahead);
                    ahead = Math.min(2 * ahead, LONGEST_READ);
                }
                records = (direction > 0 ? cache.get(page) : cache.get(page).reversed()).iterator();
            }
            return records.hasNext();
        }

        @Override
        public Stored next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the journal ends here");
            }
            return records.next();
        }
    }
}
