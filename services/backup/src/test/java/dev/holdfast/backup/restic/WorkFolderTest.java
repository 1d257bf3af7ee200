package dev.holdfast.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkFolderTest {

    @TempDir
    private Path root;

    @Test
    void cachesBeyondTheLimitGoLongestUnusedFirst() throws IOException {
        List<String> oldestFirst = List.of("wanted", "old", "new");
        for (String name : oldestFirst) {
            Path cache = Files.createDirectories(root.resolve("cache").resolve(name));
            Files.write(cache.resolve("index"), new byte[100]);
            Files.setLastModifiedTime(cache, FileTime.fromMillis(1000L * oldestFirst.indexOf(name)));
        }

        new WorkFolder(root).cache("wanted", 250);

        assertThat(root.resolve("cache").toFile().list()).containsExactlyInAnyOrder("wanted", "new");
    }

    @Test
    void theSecretsOfAKilledProgramAreDeletedButNotThoseOfARunningOne() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("run-999999999-1")).resolve("password"), "left over");
        WorkFolder work = new WorkFolder(root);

        List<File> running = List.of(work.newRun().toFile(), work.newRun().toFile());

        assertThat(root.toFile().listFiles()).containsExactlyInAnyOrderElementsOf(running);
    }
}
