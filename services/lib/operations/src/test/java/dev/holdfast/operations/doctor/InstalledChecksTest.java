package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstalledChecksTest {

    private static final String FIFTEEN = "libc\t\t\tglibc 2.36\nuser\tdb\tpostgres\t112:117\n"
            + "path\tdb\t/usr/lib/postgresql/15/bin\tpostgresql-15 15.10\n";

    @Test
    void machinesThatAreAlikeAreWell() {
        assertThat(InstalledChecks.of(Map.of("a", FIFTEEN, "b", FIFTEEN), false))
                .extracting(Check::verdict).containsOnly(Verdict.OK);
        assertThat(InstalledChecks.of(Map.of(), false)).isEmpty();
    }

    @Test
    void whatDiffersIsNamedWithItsNodes() {
        String other = "libc\t\t\tglibc 2.41\nuser\tdb\tpostgres\t115:120\npath\tdb\t/usr/lib/postgresql/15/bin\tmissing\n";

        List<Check> checks = InstalledChecks.of(Map.of("a", FIFTEEN, "b", other, "c", FIFTEEN), false);

        assertThat(checks).extracting(Check::verdict).containsOnly(Verdict.WARN);
        assertThat(checks).extracting(Check::measured).containsExactly(
                "glibc 2.36 on a, c; glibc 2.41 on b",
                "postgres is 112:117 on a, c; 115:120 on b",
                "/usr/lib/postgresql/15/bin: postgresql-15 15.10 on a, c; missing on b");
    }

    @Test
    void aNodeThatSoonCannotStartProcessesIsNamed() {
        List<Check> checks = InstalledChecks.of(Map.of(
                "a", "commit\t\t\t300000000 400000000\n", "b", "commit\t\t\t700000000 400000000\n", "c", "commit\t\t\t900000000 400000000\n"), false);

        assertThat(checks).extracting(Check::where).containsExactly("a", "b", "c");
        assertThat(checks).extracting(Check::verdict).containsExactly(Verdict.FAIL, Verdict.WARN, Verdict.OK);
    }

    @Test
    void aGuardThatMayBePagedOutIsWorthAWarningUnlessAllNodesAreOnOneHost() {
        Map<String, String> texts = Map.of("a", "guard\t\t\tpageable\n");

        assertThat(InstalledChecks.of(texts, false)).extracting(Check::verdict).containsExactly(Verdict.WARN);
        assertThat(InstalledChecks.of(texts, true)).extracting(Check::verdict).containsExactly(Verdict.OK);
        assertThat(InstalledChecks.of(texts, true)).allMatch(Check::isNote);
        assertThat(InstalledChecks.of(Map.of("a", "guard\t\t\tlocked\n"), true)).noneMatch(Check::isNote);
        assertThat(InstalledChecks.of(texts, true)).extracting(Check::measured).containsExactly("the guard may be paged out");
    }

    @Test
    void aUserThatIsNowhereIsNoAgreement() {
        String none = "user\tdb\tpostgres\tmissing\n";

        assertThat(InstalledChecks.of(Map.of("a", none, "b", none), false))
                .singleElement().extracting(Check::verdict).isEqualTo(Verdict.WARN);
    }
}
