package dev.holdfast.messaging.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ProgramTest {
    private static final Program CI =
            new Program("0a1b2c3d", Role.OPERATE, List.of("web-*", "db"), "2027-04-01T00:00:00Z");
    private static final AccessList LIST = AccessList.NONE.withProgram("ci", Optional.of(CI));

    @Test
    void aPatternMatchesTheWholeName() {
        assertThat(List.of("web-1", "web-", "db")).allMatch(CI::covers);
        assertThat(List.of("web", "old-web-1", "db2")).noneMatch(CI::covers);
    }

    @Test
    void aListOfTheLastReleaseKeepsTheProgramsAndOneOfThisReleaseCanRemoveThem() throws IOException {
        String without = AccessList.NONE.json();

        assertThat(AccessList.parse(LIST.json().getBytes(UTF_8))).isEqualTo(LIST);
        assertThat(AccessList.parse(without.replace(",\"programs\":{}", "").getBytes(UTF_8), LIST)
                        .programs())
                .containsKey("ci");
        assertThat(AccessList.parse(without.getBytes(UTF_8), LIST).programs()).isEmpty();
    }

    @Test
    void theBrokersLetItReadTheFeedAndWriteItsOwnTopic() {
        assertThat(AccessRules.ofProgram("ci", CI))
                .allMatch(rule -> rule.entry().principal().equals("User:program.ci.0a1b2c3d"))
                .map(rule -> rule.entry().operation() + " " + rule.pattern().patternType() + " "
                        + rule.pattern().name())
                .containsExactly(
                        "READ LITERAL cluster.feed",
                        "WRITE LITERAL requests.ci",
                        "READ LITERAL program.ci",
                        "READ LITERAL connect-ci");
    }
}
