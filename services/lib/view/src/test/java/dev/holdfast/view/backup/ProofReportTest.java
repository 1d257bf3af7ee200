package dev.holdfast.view.backup;

import static dev.holdfast.core.backup.Proof.Verdict.FAILED;
import static dev.holdfast.core.backup.Proof.Verdict.NOT_PROVEN;
import static dev.holdfast.core.backup.Proof.Verdict.PROVEN;
import static dev.holdfast.view.backup.Samples.DAILY;
import static dev.holdfast.view.backup.Samples.day;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.backup.ProofReport.Gap;
import dev.holdfast.view.output.OutputFormat;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProofReportTest {

    private final Samples log = new Samples()
            .proved("db", PROVEN, -2, -1, "last year")
            .declared("cache", 0, null)
            .made("db", 1)
            .made("old", 1)
            .proved("db", PROVEN, 1, 10, "200")
            .proved("db", FAILED, 1, 20, "<script>alert(1)</script> 100% password=hunter22")
            .proved("db", NOT_PROVEN, 1, 30, "no memory")
            .add(35, new GuestEvent.GuestRemoved("old"))
            .proved("db", PROVEN, 1, 50, "200")
            .declared("new", 55, DAILY);

    private ProofReport report(String guest, Instant now) {
        BackupLedger ledger = log.tell(new BackupLedger(ProofReport.year("2026", guest, now)));
        return ProofReport.of("clinic", ledger, ClusterState.EMPTY, Secrets.NONE, now);
    }

    @Test
    void onlyAPassedProofEndsAGapAndTheEndsOfThePeriodCount() {
        assertThat(report("db", day(60)).guests().getFirst().gap()).isEqualTo(new Gap(day(10), day(50)));
        assertThat(report("db", day(400)).guests().getFirst().gap()).isEqualTo(new Gap(day(50), day(365)));
        assertThat(report("old", day(400)).guests().getFirst().gap()).isEqualTo(new Gap(day(0), day(35)));
    }

    @Test
    void theSummaryCountsEachVerdictAndNamesGuestsWithoutBackups() {
        ProofReport report = report(null, day(60));

        assertThat(ProofLines.SUMMARY.lines(OutputFormat.TSV, report.guests()))
                .contains("db\t1\t0\t2\t1\t1\t40 days", "old\t1\t0\t0\t0\t0\t35 days, none passed");
        assertThat(report.without()).containsExactly("cache", "new");
    }

    @Test
    void thePageHasEachReceiptWithItsDecisionAndNeitherMarkupNorPasswordsOfUsers() {
        assertThat(ProofsPage.of(report(null, day(60))))
                .contains(">105<", ">106<", ">107<", ">109<", "&lt;script&gt;", "100% password=(masked)", "cache, new")
                .doesNotContain("<script", "hunter22", "last year", "src=", "href=\"http");
    }

    @Test
    void anUnknownGuestAndAYearThatHasNotBegunAreRefused() {
        assertThatThrownBy(() -> report("dbb", day(60))).hasMessageContaining("no guest 'dbb'");
        assertThatThrownBy(() -> ProofReport.year("2027", null, day(60))).hasMessageContaining("from 2000 to 2026");
        assertThatThrownBy(() -> ProofReport.year("last", null, day(60))).hasMessageContaining("year 'last'");
    }
}
