package dev.holdfast.core.sorted;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sizes of one, two and three levels, against {@link TreeMap}. */
class SortedTreeTest {

    private final Random random = new Random(19);
    private final TreeMap<String, Object> expected = new TreeMap<>();
    private Map<String, Object> tree = Sorted.map(Map.of());
    private Map<String, Object> older = tree;
    private Map<String, Object> olderExpected = Map.of();

    @ParameterizedTest
    @ValueSource(ints = {20, 33, 300, 3_000})
    void itGrowsChangesAndShrinksAsATreeMapDoesAndOlderCopiesStay(int keys) {
        for (int step = 0; step < 3 * keys; step++) {
            change("k" + random.nextInt(keys), random.nextInt(4) > 0, keys);
        }
        List<String> left = new ArrayList<>(expected.keySet());
        left.subList(0, left.size() / 2).forEach(key -> change(key, false, keys));
        left.subList(0, left.size() / 2).reversed().forEach(key -> change(key, true, keys));
        Collections.shuffle(left, random);
        left.forEach(key -> change(key, false, keys));

        assertThat(tree).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 33, 1_024, 1_025})
    void aCopyOfALargeMapFindsEachKeyAndOneChange(int keys) {
        for (int key = 0; key < keys; key++) {
            expected.put("k" + key, new Object());
        }
        tree = Sorted.map(expected);

        compare();
        assertThat(expected.keySet()).allMatch(key -> tree.get(key) == expected.get(key));
        assertThat(Sorted.keysNotSharedWith(Sorted.with(tree, "k7", "other"), tree))
                .containsExactly("k7");
        assertThat(Sorted.with(tree, "k7", "other")).isNotEqualTo(tree);
    }

    private void change(String key, boolean put, int keys) {
        if (put) {
            expected.put(key, new Object());
            tree = Sorted.with(tree, key, expected.get(key));
        } else {
            expected.remove(key);
            tree = Sorted.without(tree, key);
        }
        assertThat(tree.get(key)).isSameAs(expected.get(key));
        assertThat(tree.containsKey(key)).isEqualTo(put);
        if (random.nextInt(1 + keys / 10) == 0) {
            compare();
        }
    }

    private void compare() {
        assertThat(List.copyOf(tree.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(List.copyOf(tree.values())).isEqualTo(List.copyOf(expected.values()));
        assertThat(tree).isEqualTo(Sorted.map(expected)).hasSameHashCodeAs(expected);
        assertThat(olderExpected).isEqualTo(older);
        assertThat(Sorted.keysNotSharedWith(tree, older)).isEqualTo(notShared(expected, olderExpected));
        assertThat(Sorted.keysNotSharedWith(older, tree)).isEqualTo(notShared(olderExpected, expected));
        older = tree;
        olderExpected = new TreeMap<>(expected);
    }

    private static List<String> notShared(Map<String, Object> one, Map<String, Object> other) {
        return one.keySet().stream()
                .filter(key -> one.get(key) != other.get(key))
                .toList();
    }
}
