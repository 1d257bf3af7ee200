package dev.holdfast.storage.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.volume.PauseLimit;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class UnchangedFilesTest {
    /** A dash and a dot sort before a slash, and a digit after it. */
    private static final List<String> NAMES = List.of("a", "a-b", "a.b", "a0", "b", "ab");

    @Test
    void onlyChangedFilesAreDescribedInThePause(@TempDir Path live) throws IOException {
        for (int number = 0; number < 9000; number++) {
            Files.createFile(live.resolve("mail-" + number));
        }
        Known known = Known.unchanged(LiveTree.read(live, PauseLimit.none()).files());
        Files.writeString(live.resolve("mail-7"), "longer");
        Files.move(live.resolve("mail-8"), live.resolve("renamed"));
        Files.createLink(live.resolve("second-name"), live.resolve("mail-9"));
        Files.delete(live.resolve("mail-10"));

        LiveTree described = walkAndCompare(live, known);

        assertThat(described.files()).containsOnlyKeys("mail-7", "mail-9", "renamed");
    }

    @Test
    void theTreeIsThatOfAWholeWalkAfterAnyChanges(@TempDir Path live) throws IOException {
        Random random = new Random(76);
        for (String name : NAMES.subList(0, 4)) {
            Files.createDirectory(live.resolve(name));
        }
        int leftOut = 0;
        for (int round = 0; round < 150; round++) {
            Known known = Known.unchanged(LiveTree.read(live, PauseLimit.none()).files());
            for (int change = 0; change < 10; change++) {
                change(live, random);
            }
            int described = walkAndCompare(live, known).files().size();
            leftOut += LiveTree.read(live, PauseLimit.none()).files().size() - described;
        }
        assertThat(leftOut).isGreaterThan(1000);
    }

    private static LiveTree walkAndCompare(Path live, Known known) throws IOException {
        try (Workers workers = Workers.computing();
                UnchangedFiles unchanged = UnchangedFiles.of(known, _ -> true, workers)) {
            LiveTree described =
                    LiveTree.read(live, Form.COMPLETE, known.files(), PauseLimit.none(), Set.of(), unchanged);
            LiveTree merged = unchanged.addTo(described);
            LiveTree whole = LiveTree.read(live, PauseLimit.none());
            assertThat(merged.files().values())
                    .containsExactlyElementsOf(whole.files().values());
            assertThat(merged.others()).containsExactlyElementsOf(whole.others());
            assertThat(merged.links()).containsExactlyEntriesOf(whole.links());
            return described;
        }
    }

    private static void change(Path live, Random random) throws IOException {
        Path path = anyPath(live, random);
        try {
            switch (random.nextInt(8)) {
                case 0 -> Files.createDirectories(path);
                case 1 -> Files.move(path, anyPath(live, random));
                case 2 -> Files.createLink(anyPath(live, random), path);
                case 3 -> Files.deleteIfExists(path);
                default -> {
                    Files.createDirectories(path.resolve("..").normalize());
                    Files.writeString(path, "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
            }
        } catch (FileSystemException _) {
            // The random path does not suit the change, as a file does not that is to be a folder.
        }
    }

    private static Path anyPath(Path live, Random random) {
        Path path = live;
        for (int depth = 1 + random.nextInt(4); depth > 0; depth--) {
            path = path.resolve(anyName(random));
        }
        return path;
    }

    private static String anyName(Random random) {
        return NAMES.get(random.nextInt(NAMES.size()));
    }
}
