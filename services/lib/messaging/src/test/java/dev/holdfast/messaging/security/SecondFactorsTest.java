package dev.holdfast.messaging.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecondFactorsTest {

    private static final SecondFactors FACTORS =
            SecondFactors.NONE.withRequired(true).with("oncall", Optional.of(new SecondFactors.Factor("1f", "today")));
    private static final AccessList LIST = AccessList.NONE
            .withPerson("oncall", Optional.of(Person.with(Role.OPERATE, "x")))
            .with(FACTORS);

    @Test
    void aListByAnOlderReleaseDoesNotTurnThemOff() throws IOException {
        String older = LIST.json().replaceFirst(",\"factors\":.*", "}");

        assertThat(AccessList.parse(older.getBytes(StandardCharsets.UTF_8)).factors())
                .isEqualTo(SecondFactors.NONE);
        assertThat(AccessList.parse(older.getBytes(StandardCharsets.UTF_8), LIST))
                .isEqualTo(LIST);
    }

    @Test
    void aListByThisReleaseCanTurnThemOff() throws IOException {
        AccessList off = LIST.with(SecondFactors.NONE);

        assertThat(AccessList.parse(off.json().getBytes(StandardCharsets.UTF_8), LIST))
                .isEqualTo(off);
    }

    @Test
    void aFactorGoesWithItsPerson() {
        assertThat(LIST.withPerson("oncall", Optional.empty()).factors().people())
                .isEmpty();
    }

    @Test
    void whereOneIsRequiredTheOperatorHasAnAuditorsRights() {
        assertThat(AccessRules.under(FACTORS))
                .filteredOn(rule -> rule.entry().principal().equals("User:operator"))
                .containsExactlyInAnyOrderElementsOf(AccessRules.ofPerson("operator"));
        assertThat(AccessRules.under(FACTORS.withRequired(false))).isEqualTo(AccessRules.all());
    }
}
