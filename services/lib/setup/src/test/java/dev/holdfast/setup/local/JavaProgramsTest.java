package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaProgramsTest {

    @TempDir
    private Path folder;

    @Test
    void aFolderOfLibrariesIsNamedByItselfSoThatAnUpgradeMayReplaceThem() throws IOException {
        Path client = library("lib/client-1.0.jar");
        Path server = library("lib/server-2.0.jar");

        assertThat(JavaPrograms.byFolder(client + ":" + server)).isEqualTo(folder.resolve("lib") + "/*");
    }

    @Test
    void oneLibraryOfManyAndAFolderOfClassesStayAsTheyAre() throws IOException {
        Path client = library("lib/client-1.0.jar");
        library("lib/other.jar");
        Path classes = Files.createDirectories(folder.resolve("classes"));

        assertThat(JavaPrograms.byFolder(classes + ":" + client)).isEqualTo(classes + ":" + client);
    }

    @Test
    void aFolderIsListedOnceHoweverManyLibrariesItHolds() {
        Path lib = folder.resolve("lib");
        List<Path> jars = List.of(lib.resolve("a.jar"), lib.resolve("b.jar"), lib.resolve("c.jar"));
        Path classes = lib.resolve("classes");
        List<Path> listed = new ArrayList<>();

        String shorter = JavaPrograms.byFolder(jars.get(0) + ":" + classes + ":" + jars.get(1) + ":" + jars.get(2), asked -> {
            listed.add(asked);
            return jars;
        });

        assertThat(shorter).isEqualTo(lib + "/*:" + classes);
        assertThat(listed).containsExactly(lib);
    }

    private Path library(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.createFile(file);
    }
}
