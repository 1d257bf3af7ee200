package dev.holdfast.operations.backup;

import dev.holdfast.backup.thin.Known;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.BackupListFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** What the log knows, by repository and as thinning needs it. A guest whose {@code keep} is not known is left out. */
public final class KnownBackups {

    private KnownBackups() {}

    public static Map<String, Known> of(BackupLedger ledger) {
        Map<String, Known> known = new HashMap<>();
        for (String guest : ledger.guests()) {
            ledger.policy(guest)
                    .ifPresent(policy -> ledger.backups(guest).stream()
                            .collect(Collectors.groupingBy(BackupLedger.Entry::repository))
                            .forEach((repository, entries) -> known.put(repository, of(policy.keep(), entries))));
        }
        return known;
    }

    private static Known of(BackupKeep keep, List<BackupLedger.Entry> entries) {
        Map<String, Verdict> backups = new HashMap<>();
        Map<String, Instant> made = new HashMap<>();
        Set<String> requested = new HashSet<>();
        for (BackupLedger.Entry entry : entries) {
            if (entry.requested()) {
                requested.add(entry.backup().id());
            }
            made.put(entry.backup().id(), entry.backup().at());
            backups.put(entry.backup().id(), entry.verdict().map(Proof::verdict).orElse(Verdict.NOT_PROVEN));
        }
        return new Known(keep, backups, made, requested);
    }

    /** From the output of {@code backup list -o json}. */
    public static Map<String, Known> in(Path file) {
        Map<String, Map<String, Verdict>> backups = new HashMap<>();
        Map<String, BackupKeep> keeps = new HashMap<>();
        Map<String, Map<String, Instant>> made = new HashMap<>();
        Map<String, Set<String>> requested = new HashMap<>();
        try (InputStream in = Files.newInputStream(file)) {
            BackupListFile.read(in, file.toString(), line -> {
                backups.computeIfAbsent(line.guest(), _ -> new HashMap<>())
                        .put(line.id(), Objects.requireNonNullElse(line.verdict(), Verdict.NOT_PROVEN));
                made.computeIfAbsent(line.guest(), _ -> new HashMap<>()).put(line.id(), line.at());
                if (line.requested()) {
                    requested
                            .computeIfAbsent(line.guest(), _ -> new HashSet<>())
                            .add(line.id());
                }
                if (line.keep() != null) {
                    keeps.put(line.guest(), line.keep());
                }
            });
        } catch (IOException unreadable) {
            throw Failure.badInput("--known " + file
                    + (unreadable instanceof NoSuchFileException ? ": no such file" : ": cannot read it")
                    + ". Write it on a node with './holdfast backup list --all -o json'");
        }
        Map<String, Known> known = new HashMap<>();
        keeps.forEach((guest, keep) -> known.put(
                guest, new Known(keep, backups.get(guest), made.get(guest), requested.getOrDefault(guest, Set.of()))));
        return known;
    }
}
