package dev.holdfast.view.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParagraphTest {

    @Test
    void aSentenceIsBrokenBetweenWordsAndGoesOnIndented() {
        assertThat(Paragraph.lines("FAIL  guest db: it does not answer", 20, 6))
                .containsExactly("FAIL  guest db: it", "      does not", "      answer");
    }

    @Test
    void aPathStaysWholeAndWithoutATerminalNothingIsBroken() {
        assertThat(Paragraph.lines("see /var/lib/holdfast/a/logs/node.log there", 20, 2))
                .containsExactly("see", "  /var/lib/holdfast/a/logs/node.log", "  there");
        assertThat(Paragraph.lines("a b c", 0, 2)).containsExactly("a b c");
    }
}
