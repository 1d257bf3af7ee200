package dev.holdfast.core.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReasonTest {

    private static final Pattern MADE = Pattern.compile("Reason\\.of\\(\\s*(\"[^\"]*\"|[\\w.]+),\\s*(\"[^\"]*\")?");

    private static final Reason INNER = Reason.of("inner", "%s is full", "tank").formerly("no room in %s");

    @Test
    void valuesStandInTheirPlacesAndAreNotReadAsPlaceholders() {
        Reason reason = Reason.of("sample", "%s at %s % on %1$s: %s, %s", "%s", 1234567, null);

        assertThat(reason.text()).isEqualTo("%s at 1234567 % on %s: null, %s");
    }

    @Test
    void aReasonInAnotherGivesItsCodeToTheValuesAndItsWordsToTheSentence() {
        Reason outer = Reason.of("outer", "%s waits: %s", "db", Reason.join("; ", List.of(INNER, "b")));

        assertThat(outer.stored())
                .isEqualTo(new StoredReason("outer", List.of("db", "[#inner(tank), b]"), "db waits: tank is full; b"));
        assertThat(outer.originalText()).isEqualTo("db waits: no room in tank; b");
    }

    @Test
    void furtherValuesChangeTheKeyAndNotTheSentence() {
        Reason more = INNER.withValues(List.of("b"));

        assertThat(more.key()).isEqualTo("#inner(tank, b)");
        assertThat(more.text()).isEqualTo(INNER.text());
    }

    @Test
    void eachCodeInTheSourcesIsKebabCaseAndHasOneLiteralTemplate() throws IOException {
        Map<String, Set<String>> templates = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
                MADE.matcher(source)
                        .results()
                        .forEach(made -> templates
                                .computeIfAbsent(made.group(1), _ -> new TreeSet<>())
                                .add(String.valueOf(made.group(2))));
            }
        }

        assertThat(templates).hasSizeGreaterThan(300).allSatisfy((code, found) -> {
            assertThat(code).matches("\"[a-z0-9]+(-[a-z0-9]+)*\"|\\w+\\.[A-Z_]+");
            assertThat(found).as(code).singleElement().isNotEqualTo("null");
        });
    }
}
