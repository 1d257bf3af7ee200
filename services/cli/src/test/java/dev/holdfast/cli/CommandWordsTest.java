package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read of the arguments before a node is asked. */
@NullMarked
class CommandWordsTest {

    @ParameterizedTest
    @CsvSource({
        "guest list, guest list",
        "-d status guest list, guest list",
        "--data=x -o json status --short, status --short",
        "--help status, ''",
        "--data, ''"
    })
    void theCommandBeginsAfterTheCommonOptions(String arguments, String words) {
        assertThat(String.join(" ", CommandWords.of(List.of(arguments.split(" ")))))
                .isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource({"status -d x, x", "--data=x status, x", "status --data, ''", "status, ''"})
    void theFolderIsFoundWhereverItIsNamed(String arguments, String folder) {
        assertThat(CommandWords.dataFolder(List.of(arguments.split(" ")))).isEqualTo(folder);
    }
}
