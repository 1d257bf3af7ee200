package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.UserAssignment;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Brings guests that the cluster lacks back under their own names, running: after a disaster, or after a guest was removed. */
public final class DisasterRestore {

    private final RestoreSite site;
    private final String target;
    private final List<String> assignments;
    private final OldCluster old;
    private long plannedBytes;

    /** What one guest will be. */
    public record Plan(Chosen backup, GuestSpec spec, List<String> notes) {}

    /** The guests' backups go on at the target of that name. The assignments are as for {@code guest set}. */
    public DisasterRestore(RestoreSite site, String target, List<String> assignments) {
        this(site, target, assignments, OldCluster::connects);
    }

    DisasterRestore(RestoreSite site, String target, List<String> assignments, Predicate<OldCluster.Place> answers) {
        this.site = site;
        this.target = target;
        this.assignments = assignments;
        this.old = new OldCluster(site.config(), answers);
    }

    /** What to take for that guest: the backup of an interrupted restore, if it got as far as adding the guest. Empty if it is back. */
    public Optional<Choice.Wish> wishFor(String guest, Choice.Wish wish) throws IOException {
        Optional<GuestState> there = site.cluster().guest(guest);
        if (there.isEmpty()) {
            return Optional.of(wish);
        }
        return Staging.note(site.node(), there.get().spec().storageName())
                .filter(note -> note.purpose() == RestoreNote.Purpose.RETURN && note.whole())
                .filter(_ -> there.get()
                        .spec()
                        .nodes()
                        .allowed()
                        .equals(List.of(site.node().name())))
                .map(note -> new Choice.Wish(note.backup(), null));
    }

    /** As {@link #wishFor}, for the guest with that storage name. */
    public Optional<Choice.Wish> wishForRepository(String repository, Choice.Wish wish) throws IOException {
        GuestState there = StorageNames.storedAs(site.cluster().state(), repository);
        return there == null ? Optional.of(wish) : wishFor(there.name(), wish);
    }

    /** Changes nothing, and refuses what would keep the guest from starting. */
    public Plan plan(Chosen backup) throws IOException {
        ClusterState state = site.cluster().state();
        GuestSpec saved = backup.contents().spec();
        String storageName = saved.storageName();
        if (!storageName.equals(backup.guest())
                && state.storage().names().guestOf(storageName).equals(backup.guest())) {
            saved = saved.toBuilder()
                    .set(GuestSpec::name, backup.guest())
                    .set(GuestSpec::storedAs, storageName)
                    .build();
        }
        if (!saved.name().equals(backup.guest()) && !storageName.equals(backup.guest())) {
            throw Failure.failed("backup %s of %s describes another guest, %s. Choose another with --backup ID"
                    .formatted(backup.shortId(), backup.guest(), saved.name()));
        }
        saved = UserAssignment.in(state).restored(saved);
        AdaptedSpec fitted = site.fit(
                new AdaptedSpec(backedUpHere(saved).with(GuestSpec::requestedState, RequestedState.STARTED)),
                assignments);
        GuestState there = state.guests().get(saved.name());
        if (there == null) {
            site.requireFree(saved.name(), storageName, state);
        } else if (!there.spec().storageName().equals(storageName)) {
            throw Failure.failed("another guest has the name " + saved.name() + ". Restore this one with --as NAME");
        } else {
            // Somebody may have mended it since it was added.
            GuestSpec mended = AdaptedSpec.tied(
                    there.spec(),
                    fitted.spec().nodes().allowed(),
                    fitted.spec().nodes().preferred());
            fitted = new AdaptedSpec(mended.with(GuestSpec::requestedState, RequestedState.STARTED), fitted.notes())
                    .set(assignments);
        }
        List<String> missing = fitted.missingSecrets(file -> Files.exists(Path.of(file)));
        if (!missing.isEmpty()) {
            throw Failure.failed(
                    "%s reads passwords from %s. Backups do not hold such files. Put them on every node with mode 600, then "
                                    .formatted(backup.guest(), String.join(", ", missing))
                            + "run this command again");
        }
        if (there == null) {
            site.requireStartable(fitted.spec(), state, plannedBytes);
            plannedBytes += fitted.spec().machine() == null
                    ? 0
                    : fitted.spec().machine().memoryBytes();
        }
        return new Plan(
                backup,
                fitted.spec(),
                there == null ? site.withWhatIsLeft(saved.name(), fitted.notes()) : fitted.notes());
    }

    private GuestSpec backedUpHere(GuestSpec spec) {
        BackupPolicy policy = spec.backup();
        return policy == null ? spec : spec.with(GuestSpec::backup, policy.with(BackupPolicy::to, target));
    }

    /** The names of the other clusters whose guests would start here for the first time. It refuses if one of them still answers. */
    public List<String> requireOldClustersSilent(List<Plan> plans) {
        ClusterState state = site.cluster().state();
        List<Archive.Contents> foreign = plans.stream()
                .filter(plan -> !state.guests().containsKey(plan.spec().name()))
                .map(Plan::backup)
                .filter(old::made)
                .map(Chosen::contents)
                .toList();
        old.requireSilent(foreign, state.guests().values());
        return foreign.stream().map(Archive.Contents::cluster).distinct().toList();
    }

    public RestoreResult planned(Plan plan) {
        return outcome(RestoreResult.Result.PLANNED, plan, "%s would start on %s from %s. Nothing was changed.");
    }

    /** Somebody must have confirmed that the old clusters are gone. */
    public RestoreResult run(Plan plan) throws BackupException, IOException, InterruptedException {
        String name = plan.spec().name();
        Chosen backup = plan.backup();
        try (Staging staging = new Staging(site.node(), plan.spec().storageName())) {
            if (site.cluster().guest(name).isEmpty()) {
                staging.stage(
                        RestoreNote.Purpose.RETURN,
                        backup,
                        null,
                        folder -> site.fetcher().fetch(backup, folder));
                // A restore can take hours.
                requireOldClustersSilent(List.of(plan));
                requireAbsent(plan.spec(), staging);
            } else if (wishFor(name, null).isEmpty()) {
                throw addedMeanwhile(name);
            }
            site.cluster().startFirst(plan.spec());
            staging.finish();
        }
        return outcome(RestoreResult.Result.RUNNING, plan, "%s runs on %s from %s.");
    }

    private void requireAbsent(GuestSpec spec, Staging staging) throws IOException {
        String name = spec.name();
        if (site.cluster().guest(name).isPresent()) {
            site.node().staged(spec.storageName()).discard();
            staging.finish();
            throw addedMeanwhile(name);
        }
    }

    private static Failure addedMeanwhile(String name) {
        return Failure.failed("guest " + name + " was added meanwhile, and is left as it is");
    }

    private RestoreResult outcome(RestoreResult.Result result, Plan plan, String sentence) {
        String name = plan.spec().name();
        String node = site.node().name();
        return new RestoreResult(
                result,
                plan.backup(),
                name,
                node,
                sentence.formatted(name, node, plan.backup().named()),
                plan.notes());
    }
}
