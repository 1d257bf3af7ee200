package dev.holdfast.host.process;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds out for which guests processes were started, within a limited time. The kernel reads an environment out of the
 * memory of its process, and has to wait while that is locked: for as long as its disk does not answer, if the process
 * hangs there. So it is read in threads of its own, which may hang too.
 */
public final class MarkerSearch {

    private static final int MOST_THREADS = 16;
    private static final long IDLE_SECONDS = 10;
    private static final ThreadFactory DAEMONS = Thread.ofPlatform().name("markers-", 0).daemon().factory();

    private final String machine;
    private final Reader reader;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0, MOST_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), DAEMONS);
    /** Those that a thread reads just now, or hangs on. */
    private final Set<ProcessIdentity> beingRead = ConcurrentHashMap.newKeySet();
    /** What searches read that had to end early, so that the next one goes on from there. */
    private final Map<ProcessIdentity, Optional<String>> read = new ConcurrentHashMap<>();

    /** Reads the guest out of the environment of a process; null if it has none. */
    public interface Reader {
        String guestOn(String machine, int pid);
    }

    /**
     * What was found.
     *
     * @param guests by process, of those that carry the marker of this machine
     * @param unread processes that are not read yet; each may be any guest's
     */
    public record Found(Map<ProcessIdentity, String> guests, Set<ProcessIdentity> unread) {

        /** Whether all processes were read. */
        public boolean complete() {
            return unread.isEmpty();
        }
    }

    public MarkerSearch(String machine) {
        this(machine, (on, pid) -> Markers.guestOn(on, pid).orElse(null));
    }

    public MarkerSearch(String machine, Reader reader) {
        this.machine = machine;
        this.reader = reader;
    }

    /**
     * Reads them all, without those that are hanging already, and returns with what is known after {@code atMost}. The next
     * search goes on from there.
     */
    public Found search(Collection<ProcessEntry> processes, Duration atMost) {
        Set<ProcessIdentity> all =
                processes.stream().map(ProcessEntry::identity).collect(Collectors.toCollection(LinkedHashSet::new));
        read.keySet().retainAll(all);
        Queue<ProcessIdentity> open = new ConcurrentLinkedQueue<>();
        all.stream().filter(each -> !read.containsKey(each) && !beingRead.contains(each)).forEach(open::add);
        CountDownLatch done = new CountDownLatch(1);
        boolean through = false;
        try {
            threads.execute(() -> read(open, done));
            through = done.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException allHang) {
            // Nothing more can be read for now.
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        open.clear();
        Found found = found(all);
        if (through) {
            // A process may run another program the next time.
            read.clear();
        }
        return found;
    }

    private Found found(Set<ProcessIdentity> all) {
        Map<ProcessIdentity, String> guests = new HashMap<>();
        Set<ProcessIdentity> unread = new HashSet<>();
        for (ProcessIdentity each : all) {
            Optional<String> guest = read.get(each);
            if (guest == null) {
                unread.add(each);
            } else {
                guest.ifPresent(name -> guests.put(each, name));
            }
        }
        return new Found(guests, unread);
    }

    private void read(Queue<ProcessIdentity> open, CountDownLatch done) {
        for (ProcessIdentity next = open.poll(); next != null; next = open.poll()) {
            beingRead.add(next);
            try {
                read.put(next, Optional.ofNullable(reader.guestOn(machine, next.pid())));
            } finally {
                beingRead.remove(next);
            }
        }
        done.countDown();
    }
}
