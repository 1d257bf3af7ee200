package dev.holdfast.console.page;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The sample cluster with backups: billing's are proven, and mail has none. */
final class SampleBackups {

    private static final long MIB = 1 << 20;
    private static final Instant NOW = SampleReadings.well().at();
    private static final BackupPolicy DAILY = BackupPolicy.builder()
            .set(BackupPolicy::to, "vault")
            .set(BackupPolicy::every, Duration.ofDays(1))
            .set(BackupPolicy::prove, Duration.ofDays(7))
            .build();
    private static final TargetFacts VAULT = new TargetFacts(true, 40_000 * MIB, NOW.minus(Duration.ofHours(15)));
    private static final List<Backup> RECENT =
            IntStream.range(0, 6).mapToObj(SampleBackups::backup).toList();
    private static final Proof PASSED = proof(Proof.Verdict.PROVEN, 2, "HTTP 200");

    private SampleBackups() {}

    /** Nothing is wrong. A backup of shop-db has sent so much. */
    static Reading sending(long mebibytes) {
        BackupOrder order =
                new BackupOrder(7, BackupOrder.Kind.MAKE, "b", null, "vault", null, null, null, false, null);
        return with(Map.of(
                "shop-db",
                new Backups(
                        order,
                        new BackupProgress("sending", mebibytes * MIB, 1_024 * MIB),
                        null,
                        null,
                        false,
                        RECENT,
                        null,
                        null,
                        null,
                        VAULT,
                        null),
                "wiki",
                Backups.NONE));
    }

    /** The proof of shop-db failed, and its target is full. Both texts hold markup and a secret. */
    static Reading failing() {
        String text = "the copy said <b>no</b> to " + SampleReadings.SECRET;
        BackupFailure failure = new BackupFailure(BackupFailure.Kind.FULL, "c", text, NOW.minus(Duration.ofMinutes(9)));
        return with(Map.of(
                "shop-db",
                new Backups(
                        null,
                        null,
                        null,
                        null,
                        true,
                        RECENT,
                        failure,
                        PASSED,
                        proof(Proof.Verdict.FAILED, 5, text),
                        VAULT,
                        null)));
    }

    private static Backup backup(int number) {
        Instant at = NOW.minus(Duration.ofHours(14)).minus(Duration.ofDays(5 - number));
        return new Backup(
                "%08x".formatted(0x9e3779b9 * (number + 1)).repeat(8),
                "vault",
                "b",
                null,
                at,
                at,
                8_000,
                1_024 * MIB,
                (number == 0 ? 790 : 40 + number * 7) * MIB,
                number == 0,
                Duration.ofSeconds(4),
                "restic 0.14.0",
                "");
    }

    private static Proof proof(Proof.Verdict verdict, int number, String detail) {
        Backup backup = backup(number);
        return new Proof(
                verdict,
                backup.id(),
                "vault",
                "c",
                backup.dataAt(),
                backup.at().plusSeconds(60),
                backup.bytes(),
                Duration.ofSeconds(6),
                Duration.ofSeconds(1),
                detail);
    }

    private static Reading with(Map<String, Backups> others) {
        Reading well = SampleReadings.well();
        ClusterState state = well.overview().state();
        Map<String, GuestState> guests = new TreeMap<>(state.guests());
        guests.put(
                "billing",
                with(
                        guests.get("billing"),
                        new Backups(null, null, null, null, false, RECENT, null, PASSED, null, VAULT, null)));
        others.forEach((name, backups) -> guests.put(name, with(guests.get(name), backups)));
        ClusterState changed = ClusterView.of(state).with(Progress.of(state), state.nodes(), guests);
        return new Reading(NOW, new Overview(changed, well.overview().beats(), Map.of()), well.events(), "");
    }

    private static GuestState with(GuestState was, Backups backups) {
        return new GuestState(
                was.name(),
                was.spec().with(GuestSpec::backup, DAILY),
                was.requested(),
                false,
                was.phase(),
                was.runners(),
                was.discharged(),
                was.lastWriter(),
                was.replicas(),
                was.liveCopies(),
                was.promotedFrom(),
                was.asideAsked(),
                was.move(),
                was.finalSnapshot(),
                0,
                was.attempts(),
                was.outage(),
                was.waiting(),
                false,
                was.replication(),
                backups,
                null);
    }
}
