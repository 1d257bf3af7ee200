package dev.holdfast.operations.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.backup.BackupRow.Known;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.backup.BackupLedger.Entry;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Lists the backups of one guest after another, compared with what their targets have. */
public final class BackupListing {

    private final Targets targets;
    private final Duration patience;
    private final boolean withGone;
    private final Consumer<List<BackupRow>> table;
    private final Consumer<String> remarks;
    private final Set<String> silent = new HashSet<>();
    private boolean isAnyShown;
    private int gone;
    private int strange;

    /** The way to the targets. */
    public interface Targets {

        /** @throws BackupException of the kind {@code NOT_SET_UP} if the target cannot be asked from here */
        List<Archive.Listed> list(String target, String guest) throws BackupException, InterruptedException;
    }

    /**
     * @param patience for each guest; a target that takes longer is not asked again
     * @param withGone whether to list backups that the target no longer has
     * @param table gets the rows of each guest
     */
    public BackupListing(
            Targets targets,
            Duration patience,
            boolean withGone,
            Consumer<List<BackupRow>> table,
            Consumer<String> remarks) {
        this.targets = targets;
        this.patience = patience;
        this.withGone = withGone;
        this.table = table;
        this.remarks = remarks;
    }

    /** The targets that are installed in that folder of a cluster; none if only the log is to be read. */
    public static Targets installed(Supplier<Path> data, boolean logOnly) {
        return (target, guest) -> {
            if (logOnly) {
                throw new BackupException(Kind.NOT_SET_UP, "--log-only is given");
            }
            try (BackupTargetAccess access = BackupTargetAccess.installed(data.get(), target)) {
                return new Archive(access.target(), guest, access.work()).list();
            } catch (Failure notHere) {
                throw new BackupException(Kind.NOT_SET_UP, notHere.getMessage());
            }
        };
    }

    /** @param guest null for all */
    public void ofCluster(ClusterAccess access, String guest) {
        ClusterState state = new StateReader(access).stateOrEmpty();
        remarks.accept("Reading the log...");
        BackupLedger.inParts(access, BackupLedger.Filter.of(guest), part -> show(part, state));
        if (isAnyShown) {
            return;
        }
        if (guest != null && !state.guests().containsKey(guest)) {
            throw Failure.badInput(
                    "no guest '" + guest + "' exists, or ever had a backup. './holdfast status' lists the guests");
        }
        remarks.accept((guest == null ? "No guest has backups" : guest + " has no backups")
                + ". To begin: './holdfast guest set " + (guest == null ? "GUEST" : guest) + " backup.to=TARGET'");
    }

    /** What the target of that file has, without a cluster. */
    public void ofFile(Path file, String guest) {
        try (BackupTargetAccess access = BackupTargetAccess.ofFile(file)) {
            ofTarget(access.target(), access.work(), guest);
        } catch (BackupException failed) {
            throw BackupTargetAccess.failure(failed);
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    private void ofTarget(Target target, Path work, String guest) throws BackupException, InterruptedException {
        remarks.accept("Asking " + target.name() + ". Sizes and proofs are on the cluster's log, and are not shown.");
        List<String> guests = new Catalogue(target, work).guests();
        if (guest != null && !guests.contains(guest)) {
            throw Failure.badInput(
                    target.name() + " has no backups of '" + guest + "'. Leave out the name to list all");
        }
        if (guests.isEmpty()) {
            remarks.accept(target.name() + " has no backups.");
        }
        int unread = 0;
        for (String name : guest == null ? guests : List.of(guest)) {
            try {
                table.accept(new Archive(target, name, work)
                        .list().stream()
                                .map(listed -> BackupRow.of(name, target.name(), listed, BackupRow.Known.TARGET_ALONE))
                                .toList());
            } catch (BackupException failed) {
                if (failed.kind() == Kind.UNREACHABLE) {
                    throw failed;
                }
                // One damaged repository must not hide the others.
                remarks.accept("WARNING: " + name + ": " + failed.getMessage());
                unread++;
            }
        }
        if (unread > 0) {
            throw Failure.failed("the backups of " + unread + (unread == 1 ? " guest" : " guests")
                    + " could not be listed: see above");
        }
    }

    private void show(BackupLedger part, ClusterState state) {
        SortedSet<String> names = new TreeSet<>(part.guests());
        state.guests().values().stream()
                .filter(present -> present.spec().backup() != null)
                .map(GuestState::name)
                .filter(part::covers)
                .forEach(names::add);
        for (String name : names) {
            BackupPolicy policy = Optional.ofNullable(state.guests().get(name))
                    .map(present -> present.spec().backup())
                    .or(() -> part.policy(name))
                    .orElse(null);
            show(name, state.storage().names().storageName(name), part.backups(name), policy);
            isAnyShown = true;
        }
    }

    /**
     * @param repository where its next backup goes
     * @param policy null if none is known
     */
    public void show(String guest, String repository, List<Entry> entries, BackupPolicy policy) {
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
        table.accept(rows.stream()
                .filter(row -> withGone || row.known() != Known.GONE)
                .toList());
        if (rows.isEmpty()) {
            remarks.accept(guest + " has no backup yet.");
        }
    }

    private List<BackupRow> rows(String guest, String repository, String target, List<Entry> entries, BackupKeep keep) {
        Optional<List<Archive.Listed>> listed =
                silent.contains(target) ? Optional.empty() : ask(repository, target, entries.isEmpty());
        if (listed.isEmpty()) {
            return entries.stream()
                    .map(entry -> BackupRow.of(entry, keep, Known.LOG_ALONE))
                    .toList();
        }
        List<BackupRow> rows = BackupRow.compared(guest, target, entries, keep, listed.get());
        if (!entries.isEmpty() && rows.get(entries.size() - 1).known() == Known.GONE) {
            remarks.accept("WARNING: " + target + " does not have the newest backup of " + guest + " ("
                    + Backup.shortId(entries.getLast().backup().id())
                    + "). Check the target, then run './holdfast backup now "
                    + guest + "'.");
        }
        return rows;
    }

    private Optional<List<Archive.Listed>> ask(String guest, String target, boolean isNew) {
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
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof BackupException refused)) {
                throw new IllegalStateException(failed.getCause());
            }
            if (refused.kind() == Kind.NOT_SET_UP || refused.kind() == Kind.UNREACHABLE) {
                giveUp(target, refused.getMessage());
            } else if (!isNew || refused.kind() != Kind.NO_REPOSITORY) {
                remarks.accept("WARNING: the list of " + guest + " is the log's alone: " + refused.getMessage());
            }
        }
        return Optional.empty();
    }

    private void giveUp(String target, String why) {
        silent.add(target);
        remarks.accept(
                "The list for " + target + " is the log's alone, and may name backups that were thinned out: " + why);
    }

    /** Says what was left out, and what the marks mean. */
    public void end() {
        if (gone > 0 && !withGone) {
            remarks.accept("Left out: " + BackupText.count(gone, "backup")
                    + " that the target no longer has. --all shows them.");
        }
        if (strange > 0) {
            remarks.accept("Not on the log: " + BackupText.count(strange, "snapshot")
                    + ". An earlier cluster, a run that was cut off "
                    + "or a stranger made them. Their times can be false.");
        }
    }
}
