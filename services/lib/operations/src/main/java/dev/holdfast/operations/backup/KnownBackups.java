package dev.holdfast.operations.backup;

import dev.holdfast.backup.thin.Known;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.BackupListFile;
import dev.holdfast.view.backup.BackupListFile.Line;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the log knows, by repository and as thinning needs it. A guest whose {@code keep} is not known is left out. */
public final class KnownBackups {
    /** In the list of an older release, a pause of so long between two backups is taken for the removal of a guest. */
    private static final Duration LONG_PAUSE = Duration.ofDays(8);

    private KnownBackups() {}

    public static Map<String, Known> of(BackupLedger ledger) {
        List<Line> lines = new ArrayList<>();
        for (String guest : ledger.guests()) {
            BackupKeep keep = ledger.policy(guest).map(BackupPolicy::keep).orElse(null);
            ledger.backups(guest).forEach(entry -> lines.add(Line.of(entry, keep)));
        }
        return byRepository(lines, KnownBackups::removedGuests);
    }

    /** From the output of {@code backup list -o json}. */
    public static Map<String, Known> in(Path file) {
        List<Line> lines = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file)) {
            boolean namesRemovals = BackupListFile.read(in, file.toString(), lines::add);
            return byRepository(lines, namesRemovals ? KnownBackups::removedGuests : KnownBackups::beforeLongPauses);
        } catch (IOException unreadable) {
            throw Failure.badInput("--known " + file
                    + (unreadable instanceof NoSuchFileException ? ": no such file" : ": cannot read it")
                    + ". Write it on a node with './holdfast backup list --all -o json'");
        }
    }

    private static Map<String, Known> byRepository(List<Line> all, Function<List<Line>, List<Known.Removed>> removed) {
        Map<String, Known> known = new HashMap<>();
        all.stream()
                .filter(line -> line.keep() != null
                        && (line.removal() == null || line.removal().keep() != null))
                .collect(Collectors.groupingBy(Line::guest))
                .forEach((repository, lines) -> known.put(repository, of(lines, removed.apply(lines))));
        return known;
    }

    private static Known of(List<Line> lines, List<Known.Removed> removed) {
        Map<String, Verdict> backups = new HashMap<>();
        Map<String, Instant> made = new HashMap<>();
        for (Line line : lines) {
            backups.put(line.id(), Objects.requireNonNullElse(line.verdict(), Verdict.NOT_PROVEN));
            made.put(line.id(), line.at());
        }
        return new Known(
                lines.getLast().keep(),
                backups,
                made,
                ids(lines, Line::requested),
                ids(lines, Line::incomplete),
                removed);
    }

    private static List<Known.Removed> removedGuests(List<Line> lines) {
        return lines.stream()
                .map(Line::removal)
                .filter(Objects::nonNull)
                .distinct()
                .map(removal -> new Known.Removed(removal.keep(), ids(lines, line -> removal.equals(line.removal()))))
                .toList();
    }

    /** A wrong guess only keeps more backups. */
    private static List<Known.Removed> beforeLongPauses(List<Line> lines) {
        List<Known.Removed> removed = new ArrayList<>();
        List<Line> run = new ArrayList<>();
        for (Line line : lines.stream().sorted(Comparator.comparing(Line::at)).toList()) {
            if (!run.isEmpty() && run.getLast().at().plus(LONG_PAUSE).isBefore(line.at())) {
                removed.add(new Known.Removed(line.keep(), ids(run, _ -> true)));
                run.clear();
            }
            run.add(line);
        }
        return removed;
    }

    private static Set<String> ids(List<Line> lines, Predicate<Line> which) {
        return lines.stream().filter(which).map(Line::id).collect(Collectors.toSet());
    }
}
