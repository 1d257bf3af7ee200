package dev.holdfast.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.archive.Archive;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which backup is taken. */
class ChoiceTest {

    private static final Choice.Wish DEFAULT = new Choice.Wish(null, null);
    private static final List<Archive.Listed> LISTED =
            List.of(listed("a1", 1), listed("a2", 2), listed("b3", 3), listed("forged", 5));
    private static final List<Choice.Known> KNOWN = List.of(
            new Choice.Known("a1", at(1), false),
            new Choice.Known("a2", at(2), false),
            new Choice.Known("b3", at(3), true),
            new Choice.Known("gone", at(4), false));

    @Test
    void theDefaultIsTheNewestThatTheLogKnowsAndWhoseProofDidNotFail() {
        Choice choice = Choice.of("shop", DEFAULT, LISTED, KNOWN);

        assertThat(choice.id()).isEqualTo("a2");
        assertThat(choice.notes())
                .containsExactly(
                        "Newer backups were passed over because their proof failed: b3.",
                        "Newer backups are not at the target any more: gone.");
        assertThat(Choice.of("shop", new Choice.Wish(null, at(2)), LISTED, KNOWN)
                        .id())
                .isEqualTo("a1");
    }

    @Test
    void whatTheLogOfTheGuestDoesNotKnowIsTakenOnlyByItsId() {
        assertThatThrownBy(() -> Choice.of("shop", DEFAULT, LISTED, List.of())).hasMessageContaining("--backup ID");
        assertThat(Choice.of("shop", new Choice.Wish("FOR", null), LISTED, KNOWN)
                        .notes())
                .singleElement()
                .asString()
                .contains("No log");
        assertThat(Choice.of("shop", new Choice.Wish("b", null), LISTED, KNOWN).notes())
                .singleElement()
                .asString()
                .contains("FAILED");
        assertThatThrownBy(() -> Choice.of("shop", new Choice.Wish("a", null), LISTED, KNOWN))
                .hasMessageContaining("more than one");
    }

    @Test
    void withoutALogTheNewestIsTakenWithAWarning() {
        assertThat(Choice.of("shop", DEFAULT, LISTED, null).notes())
                .singleElement()
                .asString()
                .contains("--before TIME");
        assertThat(Choice.of("shop", new Choice.Wish(null, at(4)), LISTED, null).id())
                .isEqualTo("b3");
        assertThatThrownBy(() -> Choice.of("shop", new Choice.Wish(null, at(1)), LISTED, null))
                .hasMessageContaining("Its oldest is from");
    }

    @Test
    void anIncompleteBackupIsTakenOnlyByItsIdOrIfThereIsNoOther() {
        Archive.Listed incomplete = new Archive.Listed("a2", at(2), at(2), true);
        List<Archive.Listed> both = List.of(listed("a1", 1), incomplete);

        for (Choice choice : List.of(Choice.of("shop", DEFAULT, both, KNOWN), Choice.of("shop", DEFAULT, both, null))) {
            assertThat(choice.id()).isEqualTo("a1");
            assertThat(choice.notes().getLast()).contains("incomplete", "--backup a2");
        }
        for (Choice choice : List.of(
                Choice.of("shop", new Choice.Wish("a2", null), both, KNOWN),
                Choice.of("shop", DEFAULT, List.of(incomplete), KNOWN))) {
            assertThat(choice.id()).isEqualTo("a2");
            assertThat(choice.notes().getLast()).contains("INCOMPLETE");
        }
    }

    private static Archive.Listed listed(String id, int second) {
        return new Archive.Listed(id, at(second), at(second));
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }
}
