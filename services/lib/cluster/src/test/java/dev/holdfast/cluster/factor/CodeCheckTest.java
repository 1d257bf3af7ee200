package dev.holdfast.cluster.factor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.factor.CodeCheck.Result;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodeCheckTest {

    /** The app's part is the secret of RFC 6238, appendix B. */
    private static final FactorKey KEY = new FactorKey("3132333435363738393031323334353637383930" + "ab".repeat(32));

    private static final Instant NOW = Instant.ofEpochSecond(1_111_111_111);
    private static final HeldFactor FRESH = new HeldFactor(KEY, 1, FactorUse.NONE);

    @ParameterizedTest
    @CsvSource({"59,287082", "1111111109,081804", "1234567890,005924", "20000000000,353130"})
    void theCodesAreThoseOfTheStandard(long second, String code) {
        assertThat(CodeCheck.of(FRESH, code, List.of(Instant.ofEpochSecond(second)))
                        .result())
                .isEqualTo(Result.ACCEPTED);
    }

    @ParameterizedTest
    @CsvSource({"-60,WRONG", "-30,ACCEPTED", "30,ACCEPTED", "60,WRONG"})
    void aCodeMayBeOnePeriodEarlyOrLate(long off, Result result) {
        assertThat(CodeCheck.of(FRESH, "050471", List.of(NOW.plusSeconds(off))).result())
                .isEqualTo(result);
    }

    @Test
    void codesAreTakenAsPeopleTypeThem() {
        String recovery = KEY.recoveryCodes().getFirst().toLowerCase(Locale.ROOT);

        assertThat(List.of("050 471\r\n", "\uFEFF050\u00a0471", recovery, recovery.replace('-', ' ')))
                .allSatisfy(typed -> assertThat(
                                CodeCheck.of(FRESH, typed, List.of(NOW)).result())
                        .isEqualTo(Result.ACCEPTED));
    }

    @Test
    void whatIsNoCodeCostsNoTry() {
        assertThat(List.of("", "12345", "my password"))
                .allSatisfy(typed -> assertThat(CodeCheck.of(FRESH, typed, List.of(NOW)))
                        .isEqualTo(new CodeCheck(Result.NO_CODE, FactorUse.NONE, NOW)));
    }

    @Test
    void aCodeEndsTheOnesBeforeIt() {
        HeldFactor used = FRESH.with(CodeCheck.of(FRESH, "050471", List.of(NOW)).next());

        assertThat(CodeCheck.of(used, "081804", List.of(NOW)).result()).isEqualTo(Result.USED);
    }

    @Test
    void noSecretIsInATextForLogs() {
        assertThat(FRESH.toString()).doesNotContain("313233", "abab", KEY.forApp());
    }
}
