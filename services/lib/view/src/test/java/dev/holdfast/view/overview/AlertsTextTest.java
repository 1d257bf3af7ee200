package dev.holdfast.view.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.view.output.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What 'alerts show' prints. */
class AlertsTextTest {

    private static final Instant NOW = Instant.parse("2026-01-01T03:00:00Z");

    @Test
    void alertsThatAreOffClaimNoAbsenceOfTroubles() {
        AlertsText shown = new AlertsText(Attention.NONE, NOW);

        assertThat(shown.text()).startsWith("Alerts are off.").doesNotContain("troubles");
        assertThat(Json.line(shown.fields())).isEqualTo("""
                {"on":false,"settle":null,"silence":null,"troubles":[],"unsent":0,"last":null,\
                "asOf":"2026-01-01T03:00:00Z"}""");
    }

    @Test
    void onlyOpenTroublesAreShownAndNoPassword() {
        Trouble watched = Trouble.watched(new TroubleId(TroubleId.Kind.GUEST, "db"), Duration.ZERO);
        Attention alerts = Attention.NONE
                .withSettle(Attention.DEFAULT_SETTLE)
                .withSilence(new AlertSilence("nightshift", "new switch", NOW, Duration.ofHours(2), Duration.ZERO))
                .withTroubles(List.of(watched, watched.opened("db failed: password=s3cret")))
                .withLastResult(new AlertResult("m", null, "db waits", "a", false, "no report", null, null));

        AlertsText shown = new AlertsText(alerts, NOW);

        assertThat(shown.text()).isEqualTo("""
                Alerts are on. A trouble is over when it has been gone for 10 m.
                Silenced until about 2026-01-01T05:00:00Z by nightshift: new switch
                Open troubles at 2026-01-01T03:00:00Z:
                  db failed: password=(masked)
                Last message: "db waits" was NOT sent by node a (no report)""");
        assertThat(Json.line(shown.fields()))
                .contains("\"kind\":\"guest\"", "\"sent\":false")
                .doesNotContain("s3cret");
    }
}
