package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.message.PlainText;
import dev.holdfast.operations.backup.BackupRow;
import dev.holdfast.operations.backup.BackupRow.Known;
import dev.holdfast.view.backup.BackupLedger.Entry;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Prints the backups of one guest after another, compared with what their targets have. Remarks go to standard error. */
final class BackupTable {

    private final Screen screen;
    private final Listing<BackupRow> listing;
    private final Targets targets;
    private final Duration patience;
    private final boolean withGone;
    private final Set<String> silent = new HashSet<>();
    private boolean isEmpty = true;
    private int gone;
    private int strange;

    /** The way to the targets. */
    interface Targets {

        /** @throws BackupException of the kind {@code NOT_SET_UP} if the target cannot be asked from here */
        List<Archive.Listed> list(String target, String guest) throws BackupException, InterruptedException;
    }

    /** @param patience for each guest; a target that takes longer is not asked again */
    BackupTable(Screen screen, Instant now, Targets targets, Duration patience, boolean withGone) {
        this.screen = screen;
        this.listing = BackupRow.listing(now);
        this.targets = targets;
        this.patience = patience;
        this.withGone = withGone;
    }

    /** @param policy null if none is known */
    void show(String guest, List<Entry> entries, BackupPolicy policy) throws InterruptedException {
        show(guest, guest, entries, policy);
    }

    /** The same, of a guest whose next backup goes to that repository. */
    void show(String guest, String repository, List<Entry> entries, BackupPolicy policy) throws InterruptedException {
        Map<String, List<Entry>> byTarget = entries.stream()
                .collect(Collectors.groupingBy(entry -> entry.backup().target(), TreeMap::new, Collectors.toList()));
        if (policy != null) {
            byTarget.putIfAbsent(policy.to(), List.of());
        }
        List<BackupRow> rows = new ArrayList<>();
        for (Map.Entry<String, List<Entry>> there : byTarget.entrySet()) {
            Map<String, List<Entry>> byRepository = there.getValue().isEmpty()
                    ? Map.of(repository, List.of())
                    : there.getValue().stream().collect(Collectors.groupingBy(Entry::repository));
            for (Map.Entry<String, List<Entry>> in : byRepository.entrySet()) {
                rows.addAll(
                        rows(guest, in.getKey(), there.getKey(), in.getValue(), policy == null ? null : policy.keep()));
            }
        }
        gone += (int) rows.stream().filter(row -> row.known() == Known.GONE).count();
        strange +=
                (int) rows.stream().filter(row -> row.known() == Known.STRANGE).count();
        print(rows.stream().filter(row -> withGone || row.known() != Known.GONE).toList());
        if (rows.isEmpty()) {
            screen.progress(guest + " has no backup yet.");
        }
    }

    private List<BackupRow> rows(String guest, String repository, String target, List<Entry> entries, BackupKeep keep)
            throws InterruptedException {
        Optional<List<Archive.Listed>> listed =
                silent.contains(target) ? Optional.empty() : ask(repository, target, entries.isEmpty());
        if (listed.isEmpty()) {
            return entries.stream()
                    .map(entry -> BackupRow.of(entry, keep, Known.LOG_ALONE))
                    .toList();
        }
        List<BackupRow> rows = BackupRow.compared(guest, target, entries, keep, listed.get());
        if (!entries.isEmpty() && rows.get(entries.size() - 1).known() == Known.GONE) {
            screen.progress("WARNING: " + target + " does not have the newest backup of " + guest + " ("
                    + Backup.shortId(entries.getLast().backup().id())
                    + "). Check the target, then run './holdfast backup now "
                    + guest + "'.");
        }
        return rows;
    }

    private Optional<List<Archive.Listed>> ask(String guest, String target, boolean isNew) throws InterruptedException {
        // Closing waits until the interrupted run has ended its restic.
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<List<Archive.Listed>> answer = thread.submit(() -> targets.list(target, guest));
            try {
                return Optional.of(answer.get(patience.toMillis(), TimeUnit.MILLISECONDS));
            } finally {
                answer.cancel(true);
            }
        } catch (TimeoutException late) {
            giveUp(target, "it did not answer within " + Span.of(patience) + ". To wait longer, give --wait");
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof BackupException refused)) {
                throw new IllegalStateException(failed.getCause());
            }
            if (refused.kind() == Kind.NOT_SET_UP || refused.kind() == Kind.UNREACHABLE) {
                giveUp(target, refused.getMessage());
            } else if (!isNew || refused.kind() != Kind.NO_REPOSITORY) {
                screen.progress("WARNING: the list of " + guest + " is the log's alone: " + refused.getMessage());
            }
        }
        return Optional.empty();
    }

    private void giveUp(String target, String why) {
        silent.add(target);
        screen.progress(
                "The list for " + target + " is the log's alone, and may name backups that were thinned out: " + why);
    }

    /** Oldest first. People get a table for each guest, programs one header. */
    void print(List<BackupRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        if (!isEmpty && screen.format() == OutputFormat.TEXT) {
            screen.line("");
        }
        listing
                .lines(
                        screen.format(),
                        rows.stream()
                                .sorted(Comparator.comparing(BackupRow::at))
                                .toList())
                .stream()
                .skip(!isEmpty && screen.format() == OutputFormat.TSV ? 1 : 0)
                .forEach(line -> screen.out().println(PlainText.line(line)));
        screen.out().flush();
        isEmpty = false;
    }

    /** Says what was left out, and what the marks mean. */
    void end() {
        if (gone > 0 && !withGone) {
            screen.progress("Left out: " + BackupText.count(gone, "backup")
                    + " that the target no longer has. --all shows them.");
        }
        if (strange > 0) {
            screen.progress("Not on the log: " + BackupText.count(strange, "snapshot")
                    + ". An earlier cluster, a run that was cut off "
                    + "or a stranger made them. Their times can be false.");
        }
    }
}
