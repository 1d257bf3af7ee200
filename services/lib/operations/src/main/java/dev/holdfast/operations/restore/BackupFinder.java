package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.disk.DiskException;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the backup that a person means: at which target, in which repository, and what the log knows of it. */
public final class BackupFinder {

    private final Supplier<Path> data;
    private final String target;
    private final Path from;
    private final Consumer<String> progress;

    private BackupLedger ledger;
    private Map<String, GuestState> guests = Map.of();
    private Aliases aliases = Aliases.NONE;

    /**
     * @param data the cluster's folder; not asked for if there is a target's file
     * @param target the name of an installed target; null for that of the guest
     * @param from a target's file; null for an installed target
     */
    public BackupFinder(Supplier<Path> data, String target, Path from, Consumer<String> progress) {
        this.data = data;
        this.target = target;
        this.from = from;
        this.progress = progress;
    }

    /** As {@link #open}, after reading the log unless there is a target's file. */
    public BackupTargetAccess openToRead(Supplier<ClusterAccess> connect, String guest) {
        if (from == null && guest != null) {
            try (ClusterAccess access = connect.get()) {
                readLog(access, guest);
            } catch (Failure noLog) {
                throw Failure.noAnswer(noLog.getMessage()
                        + "\nTo read backups without a cluster, give the target's file with --from FILE");
            }
        }
        return open(guest);
    }

    /** Work with a target and with local files. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws BackupException, IOException, InterruptedException;
    }

    /** Turns what goes wrong into a failure of the command. */
    public static <T> T attempt(Work<T> work) {
        try {
            return work.run();
        } catch (BackupException failed) {
            throw BackupTargetAccess.failure(failed);
        } catch (IOException failed) {
            throw Failure.failed(failed instanceof DiskException ? failed.getMessage() : Reason.of(failed));
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }

    /** Reads what the log knows of the guest; of all guests for null. */
    public void readLog(ClusterAccess access, String guest) {
        new StateReader(access).read().ifPresent(present -> {
            guests = present.state().guests();
            aliases = present.state().storage().names();
        });
        ledger = BackupLedger.read(access, BackupLedger.Filter.of(guest));
    }

    /** The target that was named, or else that of the guest, or else the only one. */
    public BackupTargetAccess open(String guest) {
        if (from != null && target != null) {
            throw Failure.badInput("give --from or --target, not both");
        }
        if (from != null) {
            return BackupTargetAccess.ofFile(from);
        }
        boolean asksLog = target == null && ledger != null && guest != null;
        return BackupTargetAccess.installed(
                data.get(), asksLog ? ledger.policy(guest).map(BackupPolicy::to).orElse(null) : target);
    }

    public Chosen choose(BackupTargetAccess at, String guest, Choice.Wish wish)
            throws BackupException, InterruptedException {
        String repository = entries(guest)
                .filter(entry -> wish.id() != null && entry.backup().id().startsWith(wish.id()))
                .map(BackupLedger.Entry::repository)
                .findFirst()
                .orElse(repository(guest));
        return choose(at, guest, repository, wish);
    }

    /** From the repository of that name, whichever name its guest has by now. */
    public Chosen chooseIn(BackupTargetAccess at, String repository, Choice.Wish wish)
            throws BackupException, InterruptedException {
        return choose(at, aliases.guestOf(repository), repository, wish);
    }

    private Chosen choose(BackupTargetAccess at, String guest, String repository, Choice.Wish wish)
            throws BackupException, InterruptedException {
        Chosen chosen = Chosen.from(
                        archive(at, repository),
                        guest,
                        wish,
                        known(guest, repository).orElse(null))
                .tell(progress);
        if (isOfEarlierGuest(guest, chosen.choice().id())) {
            progress.accept("  warning: This backup is of an earlier guest " + guest + ", which was removed.");
        }
        return chosen;
    }

    /** Whether that backup is of a removed guest whose name another one has now. */
    boolean isOfEarlierGuest(String guest, String backup) {
        return guests.containsKey(guest)
                && entries(guest).anyMatch(entry -> entry.backup().id().equals(backup) && entry.removal() != null);
    }

    /** The guest's storage name; without a log the name itself. */
    public String repository(String guest) {
        return aliases.storageName(guest);
    }

    private Stream<BackupLedger.Entry> entries(String guest) {
        return Stream.ofNullable(ledger).flatMap(read -> read.backups(guest).stream());
    }

    /** Empty if no log was read, or it has never known the guest. */
    public Optional<List<Choice.Known>> known(String guest) {
        return known(guest, repository(guest));
    }

    private Optional<List<Choice.Known>> known(String guest, String repository) {
        return Optional.ofNullable(ledger)
                .map(_ -> entries(guest)
                        .filter(entry -> entry.repository().equals(repository))
                        .map(BackupFinder::known)
                        .toList())
                .filter(known -> !known.isEmpty() || guests.containsKey(guest));
    }

    private static Choice.Known known(BackupLedger.Entry entry) {
        boolean failed = entry.verdict()
                .filter(proof -> proof.verdict() == Proof.Verdict.FAILED)
                .isPresent();
        return new Choice.Known(entry.backup().id(), entry.backup().at(), failed);
    }

    public static Archive archive(BackupTargetAccess at, String guest) {
        if (!guest.matches("[a-z0-9][a-z0-9-]{0,39}(\\.[0-9]{1,19})?")) {
            throw Failure.badInput("'" + guest + "' is no name of a guest: it has 1 to 40 characters a-z, 0-9 or '-'");
        }
        return new Archive(at.target(), guest, at.work());
    }

    public static List<String> guestsAt(BackupTargetAccess at) throws BackupException, InterruptedException {
        return new Catalogue(at.target(), at.work()).guests();
    }
}
