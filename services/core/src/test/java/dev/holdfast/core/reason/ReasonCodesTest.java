package dev.holdfast.core.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The manual lists each code of a reason, as the sources have it. */
@NullMarked
class ReasonCodesTest {
    private static final Path PAGE = Path.of("../../docs/reason-codes.md");
    private static final String TEXT = "\"((?:[^\"\\\\]|\\\\.)*+)\"";
    private static final Pattern MADE =
            Pattern.compile("Reason\\.of\\(\\s*(?:\"([^\"]*)\"|\\w+\\.([A-Z_]+)),\\s*" + TEXT);
    private static final Pattern CONSTANT = Pattern.compile("String ([A-Z_]+) = \"([a-z0-9-]+)\";");
    private static final Pattern PLACE = Pattern.compile("%(?:(\\d+)\\$)?s");
    private static final String HEAD = """
            <!-- Generated from services/core by schemas/freeze. Do not edit. -->
            # Codes of reasons

            A decision that gives [a reason](journal.md#reasons) has a `reasonCode` and `reasonValues`, on
            [the feed](programs.md#the-feed) and in `events -o json`. A released code keeps its meaning and its values. Its sentence may
            change, so let programs read the code.

            `{1}` is the first value. A value can be a reason itself, written as `#code(values)`, and some codes occur only there.

            | code | sentence |
            |---|---|
            """;

    @Test
    void theListIsCurrent() throws IOException {
        String sources = sources();
        Map<String, String> constants = new HashMap<>();
        CONSTANT.matcher(sources).results().forEach(found -> constants.put(found.group(1), found.group(2)));
        Map<String, String> sentences = new TreeMap<>();
        MADE.matcher(sources)
                .results()
                .forEach(made -> sentences.put(
                        made.group(1) != null ? made.group(1) : Objects.requireNonNull(constants.get(made.group(2))),
                        sentence(made.group(3))));
        String page = sentences.entrySet().stream()
                .map(each -> "| `" + each.getKey() + "` | " + each.getValue() + " |\n")
                .collect(Collectors.joining("", HEAD, ""));
        if ("docs".equals(System.getProperty("generate"))) {
            Files.writeString(PAGE, page);
        }

        assertThat(MADE.matcher(sources).results())
                .as("each reason is found")
                .hasSize(sources.split("\\bReason\\.of\\(").length - 1);
        assertThat(PAGE).as("renew it with schemas/freeze").hasContent(page);
    }

    private static String sentence(String template) {
        AtomicInteger next = new AtomicInteger();
        return PLACE.matcher(template.replace("\\\"", "\"").replace("|", "\\|"))
                .replaceAll(place ->
                        "{" + (place.group(1) == null ? String.valueOf(next.incrementAndGet()) : place.group(1)) + "}");
    }

    /** With the parts of each long text joined. */
    private static String sources() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                all.append(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
            }
        }
        return all.toString().replaceAll("\\w+Reason\\.of\\(", "");
    }
}
