package dev.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.operations.backup.FollowedRequest;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What {@code backup now} and {@code backup prove} print, and how they end. */
class FollowedRequestTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Instant AT = Instant.parse("2026-01-01T12:00:00Z");
    private static final Backup BACKUP = new Backup(
            "3f9a1c07ff",
            "vault",
            "b",
            null,
            AT.minusSeconds(45),
            AT,
            3,
            5 << 20,
            2048,
            false,
            Duration.ofSeconds(4),
            "restic 0.14.0",
            "");

    private static final GuestSpec SPEC = ((GuestSpecReading.Accepted) GuestSpecFile.parse("db.yaml", """
            name: db
            command: [db]
            environment: {LICENCE: AB12-CD34-EF56}
            port: 80
            probe: {kind: tcp}
            """)).spec();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Screen screen;
    private final FollowedRequest request = request(OutputFormat.TEXT);

    @Test
    void aBackupShowsWhyItWaitsHowFarItIsAndWhatCameOfIt() {
        request.take(new BackupEvent.BackupWaiting("db", "only its own node has a replica"));
        request.take(new BackupEvent.MakeBackup("db", order(5, "mine")));
        request.take(new BackupReport.BackupUnderWay("db", "b", FIRST, 5, new BackupProgress("reading", 1024, 2048)));
        request.take(new BackupReport.BackupUnderWay("web", "c", FIRST, 6, new BackupProgress("restoring", 0, 0)));
        request.take(new BackupEvent.BackupFiled("db", 5, "mine", BACKUP, new TargetFacts(false, null, null)));

        assertThat(show(request)).isZero();
        assertThat(err.toString())
                .containsSubsequence(
                        "Waiting: only its own", "Node b backs up db to vault.", "Node b: reading", "(50 %)")
                .contains("lets nodes delete")
                .doesNotContain("restoring");
        assertThat(out.toString()).contains("3f9a1c07", "5.0 MiB", "added 2.0 KiB", "45 s old");
    }

    @Test
    void anIncompleteBackupFailsAndNamesWhatItLacks() {
        Backup backup = new Backup(
                "3f9a1c07ff",
                "vault",
                "b",
                null,
                AT,
                AT,
                3,
                5,
                2,
                false,
                Duration.ZERO,
                "restic",
                "",
                "not copied: 'mail' (Permission denied)");
        request.take(new BackupEvent.BackupFiled("db", 5, "mine", backup, null));

        assertThat(show(request)).isOne();
        assertThat(err.toString()).contains("is incomplete", "'mail'");
    }

    @Test
    void theResultOfAnotherOrderDoesNotEndIt() {
        request.see(guest(order(4, null), new BackupRequest(BackupOrder.Kind.MAKE, "mine", null), null));
        request.take(new BackupEvent.BackupFiled("db", 4, null, BACKUP, null));
        request.take(new BackupEvent.BackupRequestGivenUp("db", "theirs", "too late"));

        assertThat(request.isOver()).isFalse();
        assertThat(show(request)).isEqualTo(1);
        assertThat(err.toString()).contains("Waiting: node b first backs up db", "No result yet");
    }

    @Test
    void aReasonThatStoodBeforeTheRequestIsShownOnce() {
        GuestState waiting =
                guest(null, new BackupRequest(BackupOrder.Kind.MAKE, "mine", null), "no node has a replica");

        request.see(waiting);
        request.see(waiting);

        assertThat(err.toString().lines()).containsExactly("Waiting: no node has a replica");
    }

    @Test
    void aStateThatLagsBehindTheEventsNeitherEndsItNorSaysThatItWaits() {
        request.see(guest(null, null, null));
        request.take(new BackupEvent.MakeBackup("db", order(5, "mine")));
        request.see(guest(null, new BackupRequest(BackupOrder.Kind.MAKE, "mine", null), "no node has a replica"));
        request.see(guest(null, null, null));

        assertThat(request.isOver()).isFalse();
        assertThat(err.toString().lines()).containsExactly("Node b backs up db to vault.");
    }

    @Test
    void onlyAProofThatPassedExitsWithZero() {
        for (Proof.Verdict verdict : Proof.Verdict.values()) {
            FollowedRequest proof = request(OutputFormat.TEXT);
            Duration took = Duration.ofSeconds(2);
            Proof receipt = new Proof(verdict, "3f9a", "vault", "c", AT, AT, 9, took, took, "HTTP 200");
            proof.take(new BackupEvent.ProofFiled("db", 5, "mine", receipt));

            assertThat(show(proof)).isEqualTo(verdict == Proof.Verdict.PROVEN ? 0 : 1);
        }
        assertThat(out.toString().lines())
                .anyMatch(line -> line.matches(" +probe +HTTP 200"))
                .anyMatch(line -> line.endsWith("on node c"));
    }

    @Test
    void aReceiptShowsNoValueOfTheGuestsEnvironment() {
        for (OutputFormat format : List.of(OutputFormat.TEXT, OutputFormat.JSON)) {
            FollowedRequest proof = request(format);
            Proof receipt =
                    new Proof(Proof.Verdict.FAILED, "3f9a", "vault", "c", AT, AT, 9, null, null, "bad AB12-CD34-EF56");
            proof.take(new BackupEvent.ProofFiled("db", 5, "mine", receipt));
            proof.see(guest(null, null, null));
            show(proof);
        }

        assertThat(out.toString()).contains("bad (masked)").doesNotContain("AB12");
    }

    @Test
    void theUsualWaitForASnapshotDoesNotReadLikeAFault() {
        request.take(new BackupEvent.BackupWaiting(
                "db", "the snapshot for this request has not reached another node that is live and in service"));

        assertThat(err.toString().lines()).containsExactly("Waiting for a new snapshot to reach another node");
    }

    @Test
    void aFailureIsOneLineOfJson() {
        FollowedRequest json = request(OutputFormat.JSON);
        json.take(new BackupEvent.BackupFailureFiled(
                "db", 5, "mine", new BackupFailure(BackupFailure.Kind.FULL, "b", "it is full", AT)));

        assertThat(show(json)).isEqualTo(1);
        assertThat(out.toString().lines())
                .singleElement()
                .asString()
                .contains("\"result\":\"failed\"", "\"reason\":\"it is full\"");
    }

    @Test
    void itEndsWhenTheRequestIsGivenUpOrTheGuestIsGone() {
        FollowedRequest other = request(OutputFormat.TEXT);

        request.take(new BackupEvent.BackupRequestGivenUp("db", "mine", "it waited too long"));
        request.see(null);
        other.see(null);
        other.see(null);

        assertThat(List.of(show(request), show(other))).containsOnly(1);
        assertThat(err.toString())
                .containsSubsequence("given up: it waited too long", "given up: the guest was removed");
    }

    @Test
    void anIdIsTakenInAnyCaseAndRefusedIfItIsNone() {
        assertThat(BackupProve.id("3F9A1C07 ", "db")).isEqualTo("3f9a1c07");
        assertThatThrownBy(() -> BackupProve.id("latest", "db"))
                .hasMessageContainingAll("--backup latest", "backup list db");
    }

    private FollowedRequest request(OutputFormat format) {
        screen = new Screen(new PrintWriter(out), new PrintWriter(err), format, Map.of());
        return new FollowedRequest("db", "mine", screen::progress);
    }

    /** In the format of the request that was made last. */
    private int show(FollowedRequest followed) {
        return new RequestResult("db", followed.secrets(), screen).show(followed.end());
    }

    private static BackupOrder order(long number, String command) {
        return new BackupOrder(number, BackupOrder.Kind.MAKE, "b", FIRST, "vault", null, null, null, false, command);
    }

    private static GuestState guest(BackupOrder order, BackupRequest request, String waiting) {
        return new GuestState(
                "db",
                SPEC,
                RequestedState.STARTED,
                false,
                new GuestPhase.Idle(),
                List.of(),
                List.of(),
                null,
                Map.of(),
                Set.of(),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE,
                new Backups(order, null, request, waiting, false, List.of(), null, null, null, null, null),
                null);
    }
}
