package dev.holdfast.storage.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class SpillMapTest {
    @Test
    void itAgreesWithAMapInMemoryAlsoBeyondItsCaches(@TempDir Path folder) throws IOException {
        Random random = new Random(1);
        Map<String, String> expected = new LinkedHashMap<>();
        Spill.within(folder, () -> {
            SpillMap<String> map = new SpillMap<>(Codec.TEXT);
            for (int step = 0; step < 150_000; step++) {
                String key = "k" + random.nextInt(400_000);
                String before = expected.remove(key);
                expected.put(key, "v" + step);
                assertThat(map.put(key, "v" + step)).isEqualTo(before);
            }
            assertThat(map.size()).isEqualTo(expected.size());
            assertThat(List.copyOf(map.entrySet()).equals(List.copyOf(expected.entrySet())))
                    .isTrue();
            assertThat(expected.keySet().stream().allMatch(map::containsKey)).isTrue();
            assertThat(map.get("other")).isNull();
            assertThat(folder).isEmptyDirectory();
            return map;
        });
    }

    @Test
    void aDiskThatFailsIsAnOrdinaryFailure(@TempDir Path folder) {
        assertThatThrownBy(() -> Spill.within(
                        folder.resolve("gone"),
                        () -> new SpillList<>(Codec.TEXT).addAll(Collections.nCopies(1000, "x".repeat(4000)))))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void namesComeInOrderFromSeveralRuns(@TempDir Path folder) throws IOException {
        List<String> names =
                new Random(2).longs(100_000).mapToObj(Long::toString).toList();
        List<String> found = new ArrayList<>();
        Spill.within(folder, () -> {
            SortedNames sorted = new SortedNames();
            names.forEach(sorted::add);
            sorted.sorted().forEach(found::add);
            return found;
        });

        assertThat(found.equals(names.stream().sorted().toList())).isTrue();
    }
}
