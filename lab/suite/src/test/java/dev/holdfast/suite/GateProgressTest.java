package dev.holdfast.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class GateProgressTest {

    @Test
    void eachClassIsReportedOnceAsSoonAsItsLineIsWhole(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(folder.resolve("log"), "seconds: 40 PullIT\nkill a\nseconds: 7 Cu");
        List<String> printed = new ArrayList<>();
        GateProgress progress = new GateProgress(log, printed::add);

        progress.report("one minute");
        Files.writeString(log, "tIT\n", StandardOpenOption.APPEND);
        progress.report("two minutes");
        progress.reportClasses(List.of("40 PullIT", "7 CutIT", "9 MirrorIT"));

        assertThat(printed)
                .containsExactly("  40 s PullIT", "one minute", "  7 s CutIT", "two minutes", "  9 s MirrorIT");
    }
}
