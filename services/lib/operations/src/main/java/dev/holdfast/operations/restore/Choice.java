package dev.holdfast.operations.restore;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which backup is taken. Whoever has a node's files can add a snapshot to the target, so the log's word counts where there is one.
 *
 * @param id 64 hex digits
 * @param notes what a person must know about it
 */
public record Choice(String id, boolean knownToLog, List<String> notes) {

    private static final String UNVOUCHED =
            "No log vouches for this backup. Whoever had a node's files could have added it, with any "
                    + "time and any command. After an attack, take an older one with --before TIME or --backup ID, and check its data.";

    /** What a person asked for; each may be null. Both are given only when an unfinished restore names the id. */
    public record Wish(String id, Instant before) {

        private boolean allows(Instant at) {
            return before == null || at.isBefore(before);
        }
    }

    /** A backup that the log knows. */
    public record Known(String id, Instant at, boolean proofFailed) {}

    /**
     * Chooses one. An incomplete backup is taken only by its id, or if there is no other.
     *
     * @param listed what the target has, oldest first
     * @param known what the log knows, oldest first; null if no log has ever known the guest
     * @throws Failure if there is none to take
     */
    public static Choice of(String guest, Wish wish, List<Archive.Listed> listed, List<Known> known) {
        Set<String> incomplete = listed.stream()
                .filter(Archive.Listed::incomplete)
                .map(Archive.Listed::id)
                .collect(Collectors.toSet());
        Choice first = among(guest, wish, listed, known);
        if (!incomplete.contains(first.id())) {
            return first;
        }
        List<Archive.Listed> complete =
                listed.stream().filter(each -> !each.incomplete()).toList();
        List<Known> usable = known == null
                ? null
                : known.stream().filter(each -> !incomplete.contains(each.id())).toList();
        if (wish.id() != null || !hasOne(wish, complete, usable)) {
            return first.noting("This backup is INCOMPLETE: it lacks files that the node could not copy.");
        }
        return among(guest, wish, complete, usable)
                .noting("Newer backups were passed over because they are incomplete. To take the newest, give --backup "
                        + Backup.shortId(first.id()) + ".");
    }

    private static boolean hasOne(Wish wish, List<Archive.Listed> listed, List<Known> known) {
        Set<String> there = listed.stream().map(Archive.Listed::id).collect(Collectors.toSet());
        return known == null
                ? listed.stream().anyMatch(each -> wish.allows(each.at()))
                : known.stream()
                        .anyMatch(each -> wish.allows(each.at()) && !each.proofFailed() && there.contains(each.id()));
    }

    private Choice noting(String note) {
        return new Choice(
                id, knownToLog, Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    private static Choice among(String guest, Wish wish, List<Archive.Listed> listed, List<Known> known) {
        if (listed.isEmpty()) {
            throw Failure.failed("the target has no backup of " + guest);
        }
        if (wish.id() != null) {
            Choice choice = named(guest, wish.id(), listed, known == null ? List.of() : known);
            if (!wish.allows(timeOf(choice, listed, known))) {
                throw Failure.failed("the unfinished restore of %s is of backup %s, which is not from before %s. "
                                .formatted(guest, Backup.shortId(choice.id()), BackupText.time(wish.before()))
                        + "To take another one, name it with --backup ID. " + listing(guest));
            }
            return choice;
        }
        if (known != null) {
            return newestKnown(guest, wish, listed, known);
        }
        Archive.Listed newest = listed.reversed().stream()
                .filter(each -> wish.allows(each.at()))
                .findFirst()
                .orElseThrow(() -> Failure.failed("%s has no backup from before %s. Its oldest is from %s"
                        .formatted(
                                guest,
                                BackupText.time(wish.before()),
                                BackupText.time(listed.getFirst().at()))));
        return new Choice(newest.id(), false, List.of(UNVOUCHED));
    }

    private static Instant timeOf(Choice choice, List<Archive.Listed> listed, List<Known> known) {
        Stream<Instant> times = choice.knownToLog()
                ? known.stream().filter(each -> each.id().equals(choice.id())).map(Known::at)
                : listed.stream().filter(each -> each.id().equals(choice.id())).map(Archive.Listed::at);
        return times.findFirst().orElseThrow();
    }

    private static Choice named(String guest, String digits, List<Archive.Listed> listed, List<Known> known) {
        String beginning = digits.toLowerCase(Locale.ROOT);
        List<String> ids = listed.stream()
                .map(Archive.Listed::id)
                .filter(id -> id.startsWith(beginning))
                .toList();
        if (ids.size() != 1 || beginning.isEmpty()) {
            throw Failure.badInput("--backup %s: %s of %s has such an id. %s"
                    .formatted(digits, ids.isEmpty() ? "no backup" : "more than one backup", guest, listing(guest)));
        }
        Optional<Known> entry =
                known.stream().filter(each -> each.id().equals(ids.getFirst())).findFirst();
        if (entry.isEmpty()) {
            return new Choice(ids.getFirst(), false, List.of(UNVOUCHED));
        }
        return new Choice(
                ids.getFirst(),
                true,
                entry.get().proofFailed() ? List.of("The proof of this backup FAILED.") : List.of());
    }

    private static Choice newestKnown(String guest, Wish wish, List<Archive.Listed> listed, List<Known> known) {
        Set<String> there = listed.stream().map(Archive.Listed::id).collect(Collectors.toSet());
        List<Known> passedOver = new ArrayList<>();
        for (Known each :
                known.reversed().stream().filter(each -> wish.allows(each.at())).toList()) {
            if (there.contains(each.id()) && !each.proofFailed()) {
                return new Choice(each.id(), true, whyPassedOver(passedOver));
            }
            passedOver.add(each);
        }
        throw Failure.failed("the log knows no backup of %s%s that is at the target and has not failed its proof. "
                        .formatted(guest, wish.before() == null ? "" : " from before " + BackupText.time(wish.before()))
                + "To take another one, name it with --backup ID. " + listing(guest));
    }

    private static List<String> whyPassedOver(List<Known> newer) {
        Map<Boolean, List<Known>> byProof = newer.stream().collect(Collectors.partitioningBy(Known::proofFailed));
        List<String> notes = new ArrayList<>();
        if (!byProof.get(true).isEmpty()) {
            notes.add("Newer backups were passed over because their proof failed: " + ids(byProof.get(true)) + ".");
        }
        if (!byProof.get(false).isEmpty()) {
            notes.add("Newer backups are not at the target any more: " + ids(byProof.get(false)) + ".");
        }
        return notes;
    }

    private static String ids(List<Known> backups) {
        return backups.stream().limit(3).map(each -> Backup.shortId(each.id())).collect(Collectors.joining(", "))
                + (backups.size() > 3 ? " and " + (backups.size() - 3) + " more" : "");
    }

    private static String listing(String guest) {
        return "List them with './holdfast backup ls " + guest + " --backups'";
    }
}
