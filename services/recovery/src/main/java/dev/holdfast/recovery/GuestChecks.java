package dev.holdfast.recovery;

import dev.holdfast.core.guest.GuestSpec;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Checks one guest after the other. A check that hangs on a disk is left behind, and counts as a lack until it ends. */
final class GuestChecks implements AutoCloseable {

    static final String HANGS = "does not finish its check: a disk or mount hangs";

    /** Each keeps a thread. With so many, no further guest is checked. */
    private static final int MOST_HANGING = 3;

    /** A report about all guests has to fit into one record. */
    private static final int MOST_BYTES = 160;

    private final Duration hangsAfter;
    private final Map<String, Future<?>> hanging = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("start-check-", 0).daemon().factory());

    GuestChecks(Duration hangsAfter) {
        this.hangsAfter = hangsAfter;
    }

    /** What the node lacks, by guest. For one thread. */
    Map<String, String> run(List<GuestSpec> guests, Function<GuestSpec, Optional<String>> check)
            throws InterruptedException {
        hanging.values().removeIf(Future::isDone);
        Map<String, String> lacks = new TreeMap<>();
        for (GuestSpec guest : guests) {
            run(guest, check).ifPresent(lack -> lacks.put(guest.name(), cut(lack)));
        }
        return lacks;
    }

    private Optional<String> run(GuestSpec guest, Function<GuestSpec, Optional<String>> check)
            throws InterruptedException {
        if (hanging.containsKey(guest.name()) || hanging.size() >= MOST_HANGING) {
            return Optional.of(HANGS);
        }
        Future<Optional<String>> result = threads.submit(() -> check.apply(guest));
        try {
            return result.get(hangsAfter.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException hangs) {
            hanging.put(guest.name(), result);
            return Optional.of(HANGS);
        } catch (ExecutionException failed) {
            return Optional.of("fails its check: " + failed.getCause());
        }
    }

    private static String cut(String sentence) {
        CharBuffer characters = CharBuffer.wrap(sentence);
        StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(MOST_BYTES), true);
        return sentence.substring(0, characters.position());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
