package dev.holdfast.operations.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ProgramAccountsTest {
    private static final Instant NOW = Instant.parse("2027-01-04T12:00:00Z");

    @Test
    void anEndIsATimeOrALastDay() {
        assertThat(ProgramAccounts.endOf(" 90D", NOW)).isEqualTo("2027-04-04T12:00:00Z");
        assertThat(ProgramAccounts.endOf("12h", NOW)).isEqualTo("2027-01-05T00:00:00Z");
        assertThat(ProgramAccounts.endOf("2027-12-31", NOW)).isEqualTo("2028-01-01T00:00:00Z");
        for (String wrong : List.of("never", "0d", "2026-12-31", "9999d", "31.12.2027")) {
            assertThatThrownBy(() -> ProgramAccounts.endOf(wrong, NOW))
                    .hasMessageStartingWith("--expires '" + wrong + "'");
        }
    }

    @Test
    void aPatternHasOnlyTheCharactersOfANameAndStars() {
        assertThat(ProgramAccounts.patternsOf(List.of(" Web-*", "db", "db"))).containsExactly("web-*", "db");
        for (String wrong : List.of("", "web.*", "web-1.yaml", "*a*b*c*")) {
            assertThatThrownBy(() -> ProgramAccounts.patternsOf(List.of(wrong)))
                    .hasMessageStartingWith("--guests '" + wrong + "'");
        }
    }

    @Test
    void aChangeKeepsWhatSomebodyElseChangedAndBringsNoRemovedAccountBack() {
        Program seen = new Program("0a1b2c3d", Role.OPERATE, List.of("*"), NOW.toString());
        AccessList lowered = AccessList.NONE.withProgram("ci", Optional.of(seen.withRole(Role.LOOK)));
        AccessList addedAnew = AccessList.NONE.withProgram(
                "ci", Optional.of(new Program("ffffffff", Role.LOOK, List.of(), NOW.toString())));

        assertThat(ProgramAccounts.changed(lowered, "ci", seen, same -> same)).isEqualTo(lowered);
        for (AccessList list : List.of(AccessList.NONE, addedAnew)) {
            assertThatThrownBy(() -> ProgramAccounts.changed(list, "ci", seen, same -> same))
                    .hasMessageContaining("removed meanwhile");
        }
    }
}
