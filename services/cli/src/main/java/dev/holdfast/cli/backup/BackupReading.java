package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.disk.DiskException;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.Choice;
import dev.holdfast.operations.restore.Chosen;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** What the commands that read backups have in common: at which target they look, and which backup they take. */
abstract class BackupReading extends Verb {

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description = {
                "The backup, or the first digits of its id. Default: the newest that the log knows and whose proof has not failed"
            })
    private String backup;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = {
                "Take the newest backup from before this time, as 2026-11-23T10:00:00Z, or 48h for so long ago."
            })
    private String before;

    @Option(
            names = "--target",
            paramLabel = "NAME",
            description = "A target that is set on this machine. Default: that of the guest")
    private String target;

    @Option(names = "--from", paramLabel = "FILE", description = "A target's file, with its address and password.")
    private Path from;

    private BackupLedger ledger;
    private Map<String, GuestState> guests = Map.of();
    private Aliases aliases = Aliases.NONE;

    /** Work with a target and with local files. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws BackupException, IOException, InterruptedException;
    }

    /** Turns what goes wrong into a failure of the command. */
    static <T> T attempt(Work<T> work) {
        try {
            return work.run();
        } catch (BackupException failed) {
            throw BackupTargetAccess.failure(failed);
        } catch (IOException failed) {
            throw Failure.failed(failed instanceof DiskException ? failed.getMessage() : Reason.of(failed));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted");
        }
    }

    final Choice.Wish wish() {
        if (backup != null && before != null) {
            throw Failure.badInput("give --backup or --before, not both");
        }
        return new Choice.Wish(backup, before == null ? null : Since.parse("--before", before, Instant.now()));
    }

    /** Reads what the log knows of the guest; of all guests for null. */
    final void readLog(ClusterAccess access, String guest) {
        new StateReader(access).read().ifPresent(present -> {
            guests = present.state().guests();
            aliases = present.state().storage().names();
        });
        ledger = BackupLedger.read(access, BackupLedger.Filter.of(guest));
    }

    /** For a command that changes nothing in a cluster: with a target's file it needs none. */
    final BackupTargetAccess openToRead(String guest) {
        wish();
        if (from == null && guest != null) {
            try (ClusterAccess access = access()) {
                readLog(access, guest);
            } catch (Failure noLog) {
                throw Failure.noAnswer(noLog.getMessage()
                        + "\nTo read backups without a cluster, give the target's file with --from FILE");
            }
        }
        return open(guest);
    }

    /** The target that was named, or else that of the guest, or else the only one. */
    final BackupTargetAccess open(String guest) {
        if (from != null && target != null) {
            throw Failure.badInput("give --from or --target, not both");
        }
        if (from != null) {
            return BackupTargetAccess.ofFile(from);
        }
        boolean asksLog = target == null && ledger != null && guest != null;
        return BackupTargetAccess.installed(
                data(), asksLog ? ledger.policy(guest).map(BackupPolicy::to).orElse(null) : target);
    }

    final Chosen choose(BackupTargetAccess at, String guest, Choice.Wish wish)
            throws BackupException, InterruptedException {
        String repository = entries(guest)
                .filter(entry -> wish.id() != null && entry.backup().id().startsWith(wish.id()))
                .map(BackupLedger.Entry::repository)
                .findFirst()
                .orElse(repository(guest));
        return choose(at, guest, repository, wish);
    }

    /** From the repository of that name, whichever name its guest has by now. */
    final Chosen chooseIn(BackupTargetAccess at, String repository, Choice.Wish wish)
            throws BackupException, InterruptedException {
        return choose(at, aliases.guestOf(repository), repository, wish);
    }

    private Chosen choose(BackupTargetAccess at, String guest, String repository, Choice.Wish wish)
            throws BackupException, InterruptedException {
        return Chosen.from(
                        archive(at, repository),
                        guest,
                        wish,
                        known(guest, repository).orElse(null))
                .tell(screen());
    }

    /** The guest's storage name; without a log the name itself. */
    final String repository(String guest) {
        return aliases.storageName(guest);
    }

    private Stream<BackupLedger.Entry> entries(String guest) {
        return Stream.ofNullable(ledger).flatMap(read -> read.backups(guest).stream());
    }

    /** Empty if no log was read, or it has never known the guest. */
    final Optional<List<Choice.Known>> known(String guest) {
        return known(guest, repository(guest));
    }

    private Optional<List<Choice.Known>> known(String guest, String repository) {
        return Optional.ofNullable(ledger)
                .map(_ -> entries(guest)
                        .filter(entry -> entry.repository().equals(repository))
                        .map(BackupReading::known)
                        .toList())
                .filter(known -> !known.isEmpty() || guests.containsKey(guest));
    }

    private static Choice.Known known(BackupLedger.Entry entry) {
        boolean failed = entry.verdict()
                .filter(proof -> proof.verdict() == Proof.Verdict.FAILED)
                .isPresent();
        return new Choice.Known(entry.backup().id(), entry.backup().at(), failed);
    }

    static Archive archive(BackupTargetAccess at, String guest) {
        if (!guest.matches("[a-z0-9][a-z0-9-]{0,39}(\\.[0-9]{1,19})?")) {
            throw Failure.badInput("'" + guest + "' is no name of a guest: it has 1 to 40 characters a-z, 0-9 or '-'");
        }
        return new Archive(at.target(), guest, at.work());
    }

    static List<String> guestsAt(BackupTargetAccess at) throws BackupException, InterruptedException {
        return new Catalogue(at.target(), at.work()).guests();
    }
}
