package dev.holdfast.backup.thin;

import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.restic.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One run of thinning over all repositories of a target. One guest's trouble does not stop the others. */
public final class Thinning {

    public static final long DEFAULT_RESERVE_BYTES = 256L << 20;

    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private final Settings settings;
    private final Clock clock;
    private final Consumer<String> progress;

    /**
     * What a run is to do.
     *
     * @param served the folder that the server serves
     * @param password encrypts the backups
     * @param state a folder outside the served one, for each guest's last {@code keep} and for work files
     * @param check only show what would go
     * @param acceptShorter guests whose {@code keep} may be shorter than before
     * @param removeUnknown guests whose unknown snapshots go too, except those of the last 24 hours
     * @param patience how long to wait for locks, for all guests together
     * @param reserveBytes the most room that is kept back for thinning a full disk
     */
    public record Settings(
            Path served,
            String password,
            Path state,
            boolean check,
            Set<String> acceptShorter,
            Set<String> removeUnknown,
            Duration patience,
            long reserveBytes) {

        @Override
        public String toString() {
            return served.toString();
        }
    }

    /** Progress is told in sentences. */
    public Thinning(Settings settings, Clock clock, Consumer<String> progress) {
        this.settings = settings;
        this.clock = clock;
        this.progress = progress;
    }

    /** The guests that have a repository in that folder. */
    public static List<String> guests(Path served) throws IOException {
        return RepositoryFolder.below(served).stream()
                .map(RepositoryFolder::guest)
                .toList();
    }

    /**
     * Thins each repository. Those that are locked come last.
     *
     * @param known by guest
     * @return one result for each repository, by name
     */
    public List<Thinned> run(Map<String, Known> known) throws IOException, InterruptedException {
        Reserve reserve = new Reserve(settings.served(), settings.reserveBytes());
        Target here = new Target(
                "local",
                settings.served().toAbsolutePath().toString(),
                settings.password(),
                null,
                0,
                RunOptions.PERSON);
        SortedMap<String, Thinned> results = new TreeMap<>();
        List<GuestThinning> waiting = new ArrayList<>();
        for (RepositoryFolder folder : RepositoryFolder.below(settings.served())) {
            GuestThinning guest = new GuestThinning(
                    folder,
                    new Repository(here, folder.guest(), settings.state().resolve("work")),
                    known.get(folder.guest()),
                    settings,
                    reserve,
                    text -> progress.accept(folder.guest() + ": " + text));
            Thinned result = guest.run(clock.instant());
            results.put(result.guest(), result);
            if (result.outcome() == Thinned.Outcome.BUSY && guest.hasWork()) {
                waiting.add(guest);
            }
        }
        awaitLocks(waiting, result -> results.put(result.guest(), result));
        if (!settings.check()) {
            tidy(reserve);
        }
        return List.copyOf(results.values());
    }

    private void awaitLocks(List<GuestThinning> waiting, Consumer<Thinned> results) throws InterruptedException {
        long looks = settings.patience().dividedBy(LOOK_EVERY);
        long looksInAMinute = Duration.ofMinutes(1).dividedBy(LOOK_EVERY);
        for (long look = 0; look < looks && !waiting.isEmpty(); look++) {
            if (look % looksInAMinute == 0) {
                long minutes = Math.ceilDiv(looks - look, looksInAMinute);
                waiting.forEach(guest -> progress.accept(guest.name() + ": locked. Waiting up to " + minutes
                        + " min for a running backup to end, or for a killed one's lock to expire"));
            }
            Thread.sleep(LOOK_EVERY);
            for (GuestThinning guest : List.copyOf(waiting)) {
                if (guest.looksFree(clock.instant())) {
                    Thinned result = guest.run(clock.instant());
                    results.accept(result);
                    waiting.removeIf(each -> each == guest && result.outcome() != Thinned.Outcome.BUSY);
                }
            }
        }
    }

    /** The results are still told if this fails. */
    private void tidy(Reserve reserve) {
        try {
            reserve.restore();
            Space.note(settings.served(), clock.instant());
        } catch (IOException failed) {
            progress.accept(
                    "Warning: cannot write to " + settings.served().resolve("_space") + ": " + failed.getMessage());
        }
    }
}
