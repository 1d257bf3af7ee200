package dev.holdfast.backup.thin;

import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the log knows of the backups in one repository.
 *
 * @param backups by full id: the verdict of its last proof that passed or failed, else {@code NOT_PROVEN}
 * @param made by full id: when it was made, by its node's clock. For one that is missing only the target's clock counts
 * @param requested full ids of those that a person asked for
 * @param incomplete full ids of those that lack files
 * @param removed the earlier guests of that name
 */
public record Known(
        BackupKeep keep,
        Map<String, Verdict> backups,
        Map<String, Instant> made,
        Set<String> requested,
        Set<String> incomplete,
        List<Removed> removed) {

    /** A guest that was removed, with its last {@code keep} and the full ids of its backups. */
    public record Removed(BackupKeep keep, Set<String> backups) {}

    public Known {
        backups = Map.copyOf(backups);
        made = Map.copyOf(made);
        requested = Set.copyOf(requested);
        incomplete = Set.copyOf(incomplete);
        removed = List.copyOf(removed);
    }

    /** Of one guest, whose backups are all complete. */
    public Known(BackupKeep keep, Map<String, Verdict> backups, Map<String, Instant> made, Set<String> requested) {
        this(keep, backups, made, requested, Set.of(), List.of());
    }

    /** Without times and requests. */
    public Known(BackupKeep keep, Map<String, Verdict> backups) {
        this(keep, backups, Map.of(), Set.of());
    }

    /**
     * The histories that are thinned each by itself: that of each guest, and that of its complete backups. What one of them keeps,
     * stays. A removed guest's {@code keep} counts only where it is the longer: the target has checked just the present one.
     */
    List<Known> histories() {
        Set<String> present = new HashSet<>(backups.keySet());
        List<Known> guests = new ArrayList<>();
        for (Removed guest : removed) {
            present.removeAll(guest.backups());
            guests.add(only(guest.backups()::contains, guest.keep()));
            guests.add(only(guest.backups()::contains, keep));
        }
        guests.addFirst(only(present::contains, keep));
        return guests.stream()
                .flatMap(guest -> Stream.of(guest, guest.only(id -> !incomplete.contains(id), guest.keep())))
                .distinct()
                .toList();
    }

    private Known only(Predicate<String> ids, BackupKeep kept) {
        Map<String, Verdict> verdicts = new HashMap<>(backups);
        Map<String, Instant> times = new HashMap<>(made);
        verdicts.keySet().removeIf(ids.negate());
        times.keySet().removeIf(ids.negate());
        return new Known(kept, verdicts, times, requested);
    }
}
