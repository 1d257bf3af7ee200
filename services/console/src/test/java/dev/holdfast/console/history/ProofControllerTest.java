package dev.holdfast.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.http.Request;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.Position;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.backup.BackupLedger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProofControllerTest {

    private final Reading reading = SampleReadings.well();

    private BackupLedger ledger(BackupLedger.Filter filter) {
        Proof proof = new Proof(
                Proof.Verdict.NOT_PROVEN,
                null,
                "vault",
                "c",
                null,
                reading.at(),
                0,
                null,
                null,
                "said " + SampleReadings.SECRET);
        Cause cause = new Cause(Rule.BACKUP, new Position("replica.reports", 1), 1, List.of());
        BackupLedger ledger = new BackupLedger(filter);
        ledger.see(new Decision(4711, cause, new BackupEvent.ProofFiled("billing", 1, null, proof)), reading.at());
        return ledger;
    }

    private String page(Map<String, String> parameters) {
        return new ProofController(SampleReadings.CONFIG, this::ledger, () -> reading)
                .proofs(new Request("/proofs", parameters, SampleReadings.visitor(Role.LOOK)))
                .body();
    }

    @Test
    void thePageIsOfThisYearUnlessAnotherIsNamedAndHoldsNoSecretOfAGuest() {
        assertThat(page(Map.of()))
                .contains(">4711<", "said (masked)", "billing, mail, shop-db, wiki")
                .doesNotContain(SampleReadings.SECRET);
        assertThat(page(Map.of("year", "2025"))).contains("2025-01-01").doesNotContain(">4711<");
        assertThat(page(Map.of("guest", "mail"))).doesNotContain("billing");
    }
}
