package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.core.health.Finding;
import dev.holdfast.view.read.AccessReports;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessChecksTest {

    private static final Instant END = Instant.parse("2028-12-01T00:00:00Z");
    private static final Instant OVERDUE = END.minus(Duration.ofDays(180));

    @Test
    void aCertificateThatWasNotRenewedIsAWarningAndThenAFailure() {
        Map<String, AccessReport> reports = ofB(Instant.MAX);
        assertThat(AccessChecks.of(reports, OVERDUE.minusSeconds(1))).extracting(Check::verdict).containsExactly(Verdict.OK);
        assertThat(AccessChecks.of(reports, OVERDUE)).extracting(Check::verdict).containsExactly(Verdict.WARN);
        assertThat(AccessChecks.of(reports, END.plusSeconds(1))).extracting(Check::verdict).containsExactly(Verdict.FAIL);
    }

    @Test
    void theEndOfTheAuthorityIsSaidAYearAhead() {
        assertThat(AccessReports.findings(ofB(END), END.minus(Duration.ofDays(366)))).isEmpty();
        assertThat(AccessReports.findings(ofB(END), END.minus(Duration.ofDays(364)))).extracting(Finding::says)
                .containsExactly("The cluster's certificate authority expires at " + END);
    }

    private static Map<String, AccessReport> ofB(Instant authorityEnd) {
        return Map.of("b", new AccessReport(1, END, OVERDUE, true, authorityEnd, 1, true, "", true));
    }
}
