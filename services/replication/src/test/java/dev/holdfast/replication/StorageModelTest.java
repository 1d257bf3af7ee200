package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.replication.DiskJudge.Violation;
import dev.holdfast.replication.StorageStory.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The product's storage, transfers and decisions on three folders, under random steps and faults. {@link DiskJudge} knows every true
 * byte. {@code -Dfrom=1 -Dseeds=500} chooses the seeds. A seed that fails is shrunk to the steps that matter, and told as a story.
 */
@NullMarked
class StorageModelTest {

    private static final long USUAL_SEEDS = 20;

    @TempDir
    Path folder;

    static LongStream seeds() {
        long from = Long.getLong("from", 1);
        return LongStream.range(from, from + Long.getLong("seeds", USUAL_SEEDS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noCopyIsSpoiledAndNothingIsLostUnsaid(long seed) throws Exception {
        Plan plan = Plan.of(seed);
        Optional<Violation> violation = play(plan, new ArrayList<>());

        List<String> story = new ArrayList<>();
        Optional<Violation> shortest = violation.isPresent()
                ? play(shrink(plan, violation.get()), story).or(() -> violation)
                : violation;

        assertThat(shortest.map(found -> "seed " + seed + ": " + found.getMessage() + "\n" + String.join("\n", story)))
                .isEmpty();
    }

    /** Leaves out each step without which the same rule is still broken. */
    private Plan shrink(Plan plan, Violation violation) throws IOException, InterruptedException {
        Plan shortest = plan;
        for (int index = plan.steps().size() - 1; index >= 0 && !Boolean.getBoolean("whole"); index--) {
            Plan shorter = shortest.without(index);
            if (play(shorter, new ArrayList<>())
                    .filter(found -> found.rule == violation.rule)
                    .isPresent()) {
                shortest = shorter;
            }
        }
        return shortest;
    }

    private Optional<Violation> play(Plan plan, List<String> story) throws IOException, InterruptedException {
        Path nodes = Files.createTempDirectory(folder, "nodes");
        try {
            StorageStory.play(plan, nodes, story);
            return Optional.empty();
        } catch (Violation violation) {
            return Optional.of(violation);
        } catch (IOException | RuntimeException unexpected) {
            throw new AssertionError(unexpected + "\n" + String.join("\n", story), unexpected);
        } finally {
            FileTree.delete(nodes);
        }
    }
}
