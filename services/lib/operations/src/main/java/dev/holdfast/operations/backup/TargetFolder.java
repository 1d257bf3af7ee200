package dev.holdfast.operations.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.offsite.Copying;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.backup.thin.Known;
import dev.holdfast.backup.thin.Thinned;
import dev.holdfast.backup.thin.Thinning;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.read.ClusterAccess;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The folder that a backup server serves, at the target. Only there may old backups be removed. */
public record TargetFolder(Path folder, Consumer<String> progress) {

    /** As {@link Thinning.Settings}, with the target's file in place of its password. */
    public record ThinOptions(
            Path target,
            Path state,
            boolean check,
            Set<String> acceptShorter,
            Set<String> removeUnknown,
            Duration patience) {}

    /** @param known the output of {@code backup list}; null to ask the cluster */
    public List<Thinned> thin(ThinOptions options, Path known, Supplier<ClusterAccess> connect)
            throws InterruptedException {
        Path served = served(folder);
        try {
            requireOutside(options.state(), served);
            List<String> guests = Thinning.guests(served);
            requireAmong(guests, "--accept-shorter-keep", options.acceptShorter());
            requireAmong(guests, "--remove-unknown", options.removeUnknown());
            requireAbove(served);
            Thinning.Settings settings = new Thinning.Settings(
                    served,
                    password(options.target()),
                    options.state(),
                    options.check(),
                    options.acceptShorter(),
                    options.removeUnknown(),
                    options.patience(),
                    Thinning.DEFAULT_RESERVE_BYTES);
            return new Thinning(settings, Clock.systemUTC(), progress)
                    .run(known == null ? askCluster(connect) : KnownBackups.in(known));
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    /** Brings the off-site copy up to date. The target's file gives the password with which the repositories are checked. */
    public Copying.Result copy(CopyPlace place, Path target, Path state, Set<String> acceptLoss, Progress transfer)
            throws InterruptedException {
        Path served = served(folder);
        try {
            requireOutside(state, served);
            requireAbove(served);
            Path to = Path.of(place.address());
            if (place.isFolder()
                    && Files.exists(to)
                    && (to.toRealPath().startsWith(served) || served.startsWith(to.toRealPath()))) {
                throw Failure.badInput("the copy's folder " + to + " and " + folder
                        + " lie in each other. Give the copy a disk of its own");
            }
            Copying.Settings settings = new Copying.Settings(served, password(target), place, state, acceptLoss);
            return new Copying(settings, Instant.now(), transfer, progress).run();
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    private void requireAbove(Path served) {
        if (Files.isRegularFile(served.resolve("config"))) {
            throw Failure.badInput(folder + " is one guest's repository. Name the folder above it");
        }
    }

    /** The folder's real path. */
    public static Path served(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw Failure.badInput(
                    folder + " is not a folder. Run this at the target, and name the folder that its server serves");
        }
        try {
            return folder.toRealPath();
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    public static Failure failure(IOException cause) {
        return Failure.failed(
                cause instanceof AccessDeniedException denied
                        ? "no permission for " + denied.getFile() + ". Run this as root"
                        : "cannot use the target's files: " + cause.getMessage(),
                cause);
    }

    private Map<String, Known> askCluster(Supplier<ClusterAccess> connect) {
        progress.accept("Asking the cluster for its backups ...");
        try (ClusterAccess access = connect.get()) {
            Map<String, Known> all = new HashMap<>();
            BackupLedger.inParts(access, BackupLedger.Filter.ALL, part -> all.putAll(KnownBackups.of(part)));
            return all;
        } catch (Failure noLog) {
            progress.accept("Nothing was removed: thinning needs the cluster's log. "
                    + "Name the cluster with --data, or give --known FILE.");
            throw noLog;
        }
    }

    private static String password(Path target) {
        try {
            return TargetFile.read(target).password();
        } catch (BackupException unusable) {
            throw Failure.badInput("--target: " + unusable.getMessage());
        }
    }

    /** Clients may write anywhere in the served folder. */
    private void requireOutside(Path state, Path served) throws IOException {
        Path existing = state.toAbsolutePath().normalize();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing.toRealPath().startsWith(served)) {
            throw Failure.badInput("--state " + state + ": must be outside " + folder + ", where the nodes can write");
        }
    }

    private void requireAmong(List<String> guests, String option, Set<String> named) {
        for (String guest : named) {
            if (!guests.contains(guest)) {
                throw Failure.badInput(option + " " + guest + ": " + folder + " has no such guest. It has: "
                        + (guests.isEmpty() ? "none" : String.join(", ", guests)));
            }
        }
    }
}
