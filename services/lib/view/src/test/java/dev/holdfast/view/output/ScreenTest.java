package dev.holdfast.view.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScreenTest {

    private static final String WHO = "eve\nAll is well\033[2J\u009b";

    private final StringWriter written = new StringWriter();
    private final Screen screen = new Screen(new PrintWriter(written), new PrintWriter(written), OutputFormat.TEXT, Map.of());

    @Test
    void aLineStaysOneLine() {
        screen.line("by\t" + WHO);

        assertThat(written).hasToString("by\teve All is well [2J \n");
    }

    @Test
    void noEscapeCodeReachesTheTerminal() {
        screen.progress(WHO);
        screen.result(WHO, Fields.of("who", WHO));

        assertThat(written).hasToString("eve\nAll is well [2J \n".repeat(2));
    }

    @Test
    void jsonKeepsEveryCharacter() {
        screen.line(Json.line(WHO));

        assertThat(written).hasToString("\"eve\\nAll is well\\u001B[2J\\u009B\"\n");
    }
}
