package dev.holdfast.host.lookup;

import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.AccountLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Remembers answers that cost a fork, until a file changes on which they depend. They also expire: an account may come
 * from a directory service.
 */
public final class Lookups {

    private static final Duration FOUND_FOR = Duration.ofHours(1);
    private static final Duration MISSING_FOR = Duration.ofMinutes(10);

    /** No answer is asked for again at the next check, but not for each guest. */
    private static final Duration FAILED_FOR = Duration.ofSeconds(30);

    private static final List<Path> ACCOUNTS =
            List.of(Path.of("/etc/passwd"), Path.of("/etc/group"), Path.of("/etc/nsswitch.conf"));

    private final Supplier<Duration> clock;
    private final Map<Object, Answer> answers = new ConcurrentHashMap<>();

    /** Finds something out. */
    @FunctionalInterface
    public interface Lookup<T> {
        T run() throws IOException;
    }

    private record Answer(List<Object> files, Duration until, Lookup<?> again) {}

    public Lookups(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** For one start, which asks everything anew. */
    public static Lookups fresh() {
        return new Lookups(() -> Duration.ZERO);
    }

    /** As {@link AccountLookup#of}. */
    public Account account(RunAs name) throws IOException {
        return get(name, ACCOUNTS, Account.class, () -> AccountLookup.of(name));
    }

    /** Returns or throws what the lookup did when that question was last asked. */
    public <T> T get(Object question, List<Path> files, Class<T> type, Lookup<T> lookup) throws IOException {
        Duration now = clock.get();
        List<Object> stamps = files.stream().map(Lookups::stamp).toList();
        Answer known = answers.get(question);
        if (known == null || !known.files().equals(stamps) || now.compareTo(known.until()) >= 0) {
            answers.values().removeIf(old -> now.compareTo(old.until()) >= 0);
            known = ask(lookup, stamps, now);
            answers.put(question, known);
        }
        return type.cast(known.again().run());
    }

    public void forget() {
        answers.clear();
    }

    private static Answer ask(Lookup<?> lookup, List<Object> stamps, Duration now) {
        try {
            Object found = lookup.run();
            return new Answer(stamps, now.plus(FOUND_FOR), () -> found);
        } catch (Lack | InvalidGuestSpec missing) {
            return new Answer(stamps, now.plus(MISSING_FOR), () -> {
                throw missing;
            });
        } catch (IOException failed) {
            return new Answer(stamps, now.plus(FAILED_FOR), () -> {
                throw failed;
            });
        }
    }

    private static Object stamp(Path file) {
        try {
            return Files.readAttributes(file, "unix:dev,ino,ctime");
        } catch (IOException none) {
            return Map.of();
        }
    }
}
