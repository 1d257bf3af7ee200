package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.restore.RestoreNote.Purpose;
import dev.holdfast.operations.restore.RestoreNote.Rules;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Restores a backup in the place of a guest's data. The guest stays the same one on the log, with its backups and their schedule.
 *
 * <ol>
 *   <li>Stage the backup on the node that wrote last, while the guest runs.
 *   <li>Allow the guest on that node alone, and stop it. No replica can be promoted from here on.
 *   <li>Order the {@link Replacement} on the log, and start the guest. The node keeps the old volume as a branch.
 *   <li>Allow each other node again once its replica is of the restored data.
 * </ol>
 *
 * Each step can be done again.
 */
public final class InPlace {

    private static final String AGAIN = "Run the same command again to go on";

    private final RestoreSite site;
    private final String name;
    private final String node;
    private final Patience patience;

    /** How long to wait for a stop or a start, for the replicas, and between two looks. */
    public record Patience(Duration change, Duration replicas, Duration look) {
        public static final Patience USUAL = new Patience(
                GuestSpec.LONGEST_STOP_GRACE.plusMinutes(2), Duration.ofMinutes(30), Duration.ofSeconds(1));
    }

    public InPlace(RestoreSite site, String guest, Patience patience) {
        this.site = site;
        this.name = guest;
        this.node = site.node().name();
        this.patience = patience;
    }

    /** An interrupted restore goes on with its backup, although there may be a newer one by now. */
    public Choice.Wish resuming(Choice.Wish wish) throws IOException {
        Optional<RestoreNote> note = unfinished().filter(_ -> wish.id() == null);
        note.ifPresent(_ -> site.say("Going on with the unfinished restore of " + name
                + ". To take another backup, name it with --backup ID."));
        return note.map(found -> new Choice.Wish(found.backup(), wish.before())).orElse(wish);
    }

    /** Whether a restore of the guest has got as far as stopping it on that node, and is not finished. */
    public static boolean isUnfinished(TargetNode node, GuestState guest) throws IOException {
        return unfinished(node, guest).isPresent();
    }

    /** Nothing is changed for a check. */
    public RestoreResult run(Chosen backup, boolean check) throws BackupException, IOException, InterruptedException {
        if (unfinished().isEmpty()) {
            requireNewestHere(guest());
        }
        site.requireLive(site.cluster().state());
        List<String> notes = new ArrayList<>(differences(backup.contents().spec(), guest().spec()));
        if (check) {
            return new RestoreResult(
                    RestoreResult.Result.PLANNED,
                    backup,
                    name,
                    node,
                    "%s would be stopped, and started on %s from %s. Nothing was changed."
                            .formatted(name, node, backup.named()),
                    notes);
        }
        String id = backup.choice().id();
        boolean isTaken;
        try (Staging staging = new Staging(site.node(), guest().spec().storageName())) {
            Optional<RestoreNote> before = unfinished();
            Rules untied = before.map(RestoreNote::untied).orElse(null);
            isTaken = before.filter(note -> note.whole() && note.backup().equals(id))
                            .isPresent()
                    && !staging.isWaiting();
            if (!isTaken) {
                staging.stage(
                        Purpose.REPLACE,
                        backup,
                        untied,
                        folder -> site.fetcher().fetch(backup, folder));
                untied = untied == null ? rulesOf(guest()) : untied;
                staging.write(new RestoreNote(Purpose.REPLACE, id, true, untied));
                stop(untied, before.isPresent());
                order(staging.replacement(), id);
            }
            untie(staging, untied, start(staging)).ifPresent(notes::add);
        }
        return new RestoreResult(
                RestoreResult.Result.REPLACED,
                backup,
                name,
                node,
                "%s runs on %s from %s.%nIts earlier data is kept there as the branch %s. See './holdfast replicas'."
                                .formatted(name, node, backup.named(), Replacement.BRANCH)
                        + (isTaken
                                ? "%nThis run changed no data: it went on with an earlier restore.".formatted()
                                : ""),
                notes);
    }

    private Optional<RestoreNote> unfinished() throws IOException {
        return unfinished(site.node(), guest());
    }

    /** A note counts only while the guest is tied: somebody may have finished by hand. */
    private static Optional<RestoreNote> unfinished(TargetNode node, GuestState guest) throws IOException {
        return Staging.note(node, guest.spec().storageName())
                .filter(note -> note.untied() != null && isTied(rulesOf(guest), note.untied(), node.name()));
    }

    /** Whether these are rules that a restore gives. Any others are a person's. */
    private static boolean isTied(Rules now, Rules untied, String node) {
        boolean isPart = !now.allowed().isEmpty()
                && (untied.allowed().isEmpty() || untied.allowed().containsAll(now.allowed()))
                && now.preferred()
                        .equals(untied.preferred().stream()
                                .filter(now.allowed()::contains)
                                .toList());
        return !now.equals(untied) && (isPart || now.equals(new Rules(List.of(node), List.of())));
    }

    private void stop(Rules untied, boolean wasTied) throws IOException {
        GuestState running = guest();
        requireNewestHere(running);
        site.say("The backup is whole on " + node + ". Stopping " + name);
        declare(new Rules(List.of(node), List.of()), RequestedState.DISABLED);
        await(
                "stopped",
                guest -> guest.requested() == RequestedState.DISABLED
                        && guest.phase() instanceof GuestPhase.Idle
                        && guest.runners().isEmpty());
        GuestState stopped = guest();
        if (!hasNewestHere(stopped) && !wasTied) {
            declare(untied, running.requested());
        }
        requireNewestHere(stopped);
    }

    private void order(Replacement replacement, String backup) throws IOException {
        if (!site.cluster().order(new OperatorCommand.ReplaceVolume(name, node, backup, replacement.label()))) {
            replacement.order(site.cluster().state().epochs());
        }
    }

    /** Returns an epoch from which on all snapshots are of the restored data. */
    private long start(Staging staging) throws IOException {
        site.say("Starting " + name + " on " + node);
        if (guest().requested() != RequestedState.STARTED) {
            declare(rulesOf(guest()), RequestedState.STARTED);
        }
        Predicate<GuestState> runs = guest -> notErrored(guest).phase() instanceof GuestPhase.Running;
        await("started", runs);
        if (staging.isWaiting()) {
            staging.replacement().withdraw();
            throw Failure.failed(
                    ("%s runs with its earlier data, and only on %s: it was started meanwhile, or the node runs an older "
                                    + "release. %s")
                            .formatted(name, node, AGAIN));
        }
        // The run that was seen above may have begun before the exchange.
        return await("started", runs).lastWriter().epoch();
    }

    /** Returns what is left to do. */
    private Optional<String> untie(Staging staging, Rules untied, long epoch) throws IOException {
        if (!behind(site.cluster().state(), untied, epoch).isEmpty()) {
            site.say(name + " runs. Waiting until the other nodes have a replica of the restored data");
            site.cluster().ask(new OperatorCommand.RequestReplication(name));
        }
        Waiting.until(
                () -> {
                    ClusterState state = site.cluster().state();
                    notErrored(guestIn(state));
                    return behind(state, untied, epoch).stream()
                            .noneMatch(other -> state.node(other).isLive());
                },
                patience.replicas(),
                patience.look());
        ClusterState state = site.cluster().state();
        List<String> behind = behind(state, untied, epoch);
        if (behind.isEmpty()) {
            declare(untied, guest().requested());
            staging.finish();
            return Optional.empty();
        }
        List<String> safe = meant(state, untied).stream()
                .filter(each -> !behind.contains(each))
                .toList();
        declare(
                new Rules(
                        safe, untied.preferred().stream().filter(safe::contains).toList()),
                guest().requested());
        return Optional.of("%s may run only on %s: %s has no replica of the restored data yet. %s when it has one."
                .formatted(name, String.join(", ", safe), String.join(", ", behind), AGAIN));
    }

    private List<String> behind(ClusterState state, Rules untied, long epoch) {
        GuestState guest = guestIn(state);
        return meant(state, untied).stream()
                .filter(other -> !other.equals(guest.lastWriter().node()))
                .filter(other -> !guest.replicas().containsKey(other)
                        || guest.replicas().get(other).epoch() < epoch)
                .toList();
    }

    private List<String> meant(ClusterState state, Rules untied) {
        return state.settings().nodes().stream()
                .filter(each -> untied.allowed().isEmpty() || untied.allowed().contains(each))
                .filter(guestIn(state)::isTarget)
                .toList();
    }

    private void declare(Rules rules, RequestedState requested) {
        GuestSpec seen = guest().specInForce();
        site.cluster()
                .change(
                        seen,
                        AdaptedSpec.tied(seen, rules.allowed(), rules.preferred())
                                .with(GuestSpec::requestedState, requested));
    }

    private GuestState await(String what, Predicate<GuestState> condition) {
        GuestState[] seen = new GuestState[1];
        boolean holds = Waiting.until(
                () -> {
                    GuestState now = guest();
                    if (now.waiting() != null
                            && (seen[0] == null || !now.waiting().equals(seen[0].waiting()))) {
                        site.say(name + " is waiting: "
                                + PlainReason.of(now.waiting().reason()));
                    }
                    seen[0] = now;
                    return condition.test(now);
                },
                patience.change(),
                patience.look());
        if (!holds) {
            throw Failure.failed(
                    "%s has not %s within %d minutes, and may run only on %s for now. See './holdfast status'. %s"
                            .formatted(name, what, patience.change().toMinutes(), node, AGAIN));
        }
        return seen[0];
    }

    private GuestState notErrored(GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            throw Failure.failed(
                    ("%1$s does not run on %2$s: %3$s. Fix the cause, run './holdfast guest clear %1$s' and repeat this "
                                    + "command, or repeat it with another --backup")
                            .formatted(name, node, errored.reason()));
        }
        return guest;
    }

    private void requireNewestHere(GuestState guest) {
        if (guest.lastWriter() == null
                || !guest.liveCopies().contains(guest.lastWriter().node())) {
            throw Failure.failed(
                    ("%1$s has no live volume to replace. Its replicas may be newer than any backup: to use them, start it, if "
                                    + "need be with './holdfast guest accept-loss %1$s'. Or remove it with './holdfast guest remove %1$s' "
                                    + "and restore it without --replace")
                            .formatted(name));
        }
        if (!hasNewestHere(guest)) {
            throw Failure.failed(
                    ("the data of %1$s is on node %2$s, not on %3$s. Run this command on the host of %2$s, or move the "
                                    + "guest with './holdfast guest switchover %1$s --to %3$s'")
                            .formatted(name, guest.lastWriter().node(), node));
        }
    }

    private boolean hasNewestHere(GuestState guest) {
        return guest.lastWriter() != null
                && guest.lastWriter().node().equals(node)
                && guest.liveCopies().contains(node);
    }

    private static List<String> differences(GuestSpec then, GuestSpec now) {
        return then.command().equals(now.command()) && Objects.equals(then.machine(), now.machine())
                ? List.of()
                : List.of(
                        "The guest had another command or machine when this backup was made. It keeps its present specification."
                                + (now.machine() == null ? "" : " A disk that the backup lacks keeps its data."));
    }

    private static Rules rulesOf(GuestState guest) {
        return new Rules(guest.spec().nodes().allowed(), guest.spec().nodes().preferred());
    }

    private GuestState guest() {
        return guestIn(site.cluster().state());
    }

    private GuestState guestIn(ClusterState state) {
        GuestState guest = state.guests().get(name);
        if (guest == null || guest.removing()) {
            throw Failure.failed("there is no guest " + name + " to replace. Restore it without --replace");
        }
        return guest;
    }
}
