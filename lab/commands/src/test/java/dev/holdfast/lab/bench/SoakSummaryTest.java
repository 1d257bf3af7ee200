package dev.holdfast.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SoakSummaryTest {

    @Test
    void eachSoakHasATableWithALineForEachTrouble() {
        List<Measured> lines = List.of(
                Measured.parse("{\"soak\":\"2026-12-01T10:00:00Z\",\"minute\":2,\"profile\":\"default\",\"trouble\":\"kill\","
                        + "\"silentMs\":19000,\"lapses\":0,\"falseFencings\":0,\"doubleRuns\":0,\"memoryMb\":400.5,\"logMb\":3.0,"
                        + "\"fault\":null}"),
                Measured.parse("{\"soak\":\"2026-12-01T10:00:00Z\",\"minute\":4,\"profile\":\"default\",\"trouble\":\"kill\","
                        + "\"silentMs\":21000,\"lapses\":0,\"falseFencings\":1,\"doubleRuns\":0,\"memoryMb\":410.0,\"logMb\":5.5,"
                        + "\"fault\":\"a healthy node was fenced\"}"));

        assertThat(new SoakSummary(lines).markdown()).containsExactly(
                "Begun 2026-12-01T10:00:00Z, profile default, 4 minutes. Memory of the largest node: 400.5 MB at first, 410.0 MB at the "
                        + "end; its part of the log: 3.0 MB at first, 5.5 MB at the end.",
                "",
                "| trouble | times | clients waited, median / max | lapses | false fencings | double runs | faults |",
                "| --- | --- | --- | --- | --- | --- | --- |",
                "| kill | 2 | 20.00 / 21.00 | 0 | 1 | 0 | 1 |",
                "");
    }

    @Test
    void aFileWithoutSoaksSaysSo() {
        assertThat(new SoakSummary(List.of()).markdown()).containsExactly("No measurements yet.");
    }
}
