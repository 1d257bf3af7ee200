package dev.holdfast.view.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The backups of a cluster in {@code status}. It adds nothing where no guest has {@code backup:}. */
public final class BackupLines {

    public static final Listing<GuestBackups> LISTING = new Listing<>(GuestBackups::fields)
            .column("GUEST", GuestBackups::guest)
            .column("TARGET", guest -> guest.policy().to())
            .column("BACKUP", GuestBackups::summary)
            .column("ADDED", GuestBackups::added)
            .column("NEXT", GuestBackups::next)
            .column(
                    "NOTE",
                    guest -> Stream.concat(guest.activity().stream(), guest.setbacks().stream())
                            .collect(Collectors.joining("; ")));

    private final List<GuestBackups> guests;
    private final Instant now;

    /** Masks the secrets of the present guests. */
    public BackupLines(ClusterState state, Instant now) {
        this(state, now, Secrets.NONE.with(List.of(), state));
    }

    public BackupLines(ClusterState state, Instant now, Secrets secrets) {
        this(
                state.guests().values().stream()
                        .filter(guest -> guest.spec().backup() != null)
                        .map(guest -> new GuestBackups(
                                guest.name(),
                                guest.spec().backup(),
                                guest.backupsOrNone(),
                                now,
                                state.clock().now(),
                                secrets))
                        .toList(),
                now);
    }

    BackupLines(List<GuestBackups> guests, Instant now) {
        this.guests = guests;
        this.now = now;
    }

    /** Those with {@code backup:}. */
    public List<GuestBackups> guests() {
        return guests;
    }

    public Optional<GuestBackups> of(String name) {
        return guests.stream().filter(guest -> guest.guest().equals(name)).findFirst();
    }

    /** A line for each target. */
    public List<String> targets() {
        return TargetRoom.of(guests).stream().map(TargetRoom::sentence).toList();
    }

    /** The headline of {@code status --short}, and then the worst of the backups. */
    public String after(String headline) {
        return guests.isEmpty() ? headline : headline + " " + summary();
    }

    /** One sentence on all guests: the oldest data, the oldest proof, and who has none. Empty for no guests. */
    public String summary() {
        if (guests.size() <= 1) {
            return guests.stream()
                    .map(only -> "Guest " + only.guest() + ": " + only.summary() + ".")
                    .collect(Collectors.joining());
        }
        List<GuestBackups> made = guests.stream()
                .filter(guest -> guest.backups().newest().isPresent())
                .toList();
        List<GuestBackups> unfailed =
                made.stream().filter(guest -> !guest.hasFailedProof()).toList();
        List<String> parts = new ArrayList<>();
        made.stream()
                .flatMap(guest -> guest.backups().newest().stream())
                .map(Backup::dataAt)
                .min(Comparator.naturalOrder())
                .ifPresent(oldest -> parts.add("at most " + BackupText.age(oldest, now) + " old"));
        List<Instant> proofs = unfailed.stream()
                .flatMap(guest -> Stream.ofNullable(guest.backups().proven()))
                .map(Proof::at)
                .toList();
        proofs.stream()
                .min(Comparator.naturalOrder())
                .ifPresent(
                        oldest -> parts.add(proofs.size() + " proven at most " + BackupText.age(oldest, now) + " ago"));
        count(parts, made, GuestBackups::hasFailedProof, "with a FAILED proof");
        count(parts, unfailed, guest -> guest.backups().proven() == null, "never proven");
        count(parts, guests, guest -> guest.backups().newest().isEmpty(), "with no backup yet");
        return "Backups of " + guests.size() + " guests: " + String.join(", ", parts) + ".";
    }

    private static void count(
            List<String> parts, List<GuestBackups> among, Predicate<GuestBackups> which, String words) {
        long count = among.stream().filter(which).count();
        if (count > 0) {
            parts.add(count + " " + words);
        }
    }

    /** Adds {@code backups}, which is {@link #summary}. */
    public Fields withSummary(Fields cluster) {
        return guests.isEmpty() ? cluster : cluster.and("backups", summary());
    }

    /** Adds {@code backupTargets}. */
    public Fields withTargets(Fields status) {
        return guests.isEmpty()
                ? status
                : status.and(
                        "backupTargets",
                        TargetRoom.of(guests).stream().map(TargetRoom::fields).toList());
    }

    /** Adds {@code backup} if that guest has one. */
    public Fields withGuest(Fields fields, GuestState guest) {
        return of(guest.name())
                .map(backups -> fields.and("backup", backups.fields()))
                .orElse(fields);
    }
}
