package dev.holdfast.debian;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the build does with a library that it has not seen before. */
class InventoryTest {

    private static final Inventory PLAIN = new Inventory(List.of());

    @TempDir
    Path repository;

    @Test
    void aLibraryHasTheLicenceOfItsParentAndBringsItsNotice() throws IOException {
        Path jar =
                library("Apache License, Version 2.0", Map.of("META-INF/NOTICE.txt", "By us.", "a/License.class", ""));

        assertThat(PLAIN.ofLibrary(jar)).singleElement().satisfies(work -> {
            assertThat(work.purlWithVersion()).isEqualTo("pkg:maven/org.example/tool@1.2");
            assertThat(work.licences()).containsExactly("Apache-2.0");
            assertThat(work.texts()).isEqualTo(Map.of("META-INF/NOTICE.txt", "By us."));
        });
    }

    @Test
    void anUnknownLicenceStopsTheBuild() throws IOException {
        Path jar = library("Our Own Terms", Map.of("LICENSE", "Ask us."));

        assertThatThrownBy(() -> PLAIN.ofLibrary(jar))
                .hasMessageContainingAll("tool-1.2.jar", "Our Own Terms", "supplements.txt");
    }

    @Test
    void aLicenceThatNamesItsHolderNeedsTheName() throws IOException {
        Path jar = library("The MIT License", Map.of("a/Tool.class", ""));
        Inventory told = new Inventory(Supplement.parse("tool | | | MIT | The Tool Authors"));

        assertThatThrownBy(() -> PLAIN.ofLibrary(jar)).hasMessageContaining("no copyright notice");
        assertThat(Notices.of(told.ofLibrary(jar))).contains("The Tool Authors", "Permission is hereby granted");
    }

    @Test
    void aViewerIsListedOnlyIfItWasFetched() throws IOException {
        Inventory inventory = new Inventory(Supplement.parse("""
                tool | assets/here/ | pkg:npm/%40viewer/here | MIT | Its authors
                tool | assets/absent/ | pkg:npm/absent | MIT | Its authors
                """));
        Path jar = library("MIT", Map.of("assets/here/version", "@viewer/here@3.0.1\n"));

        assertThat(inventory.ofModule(jar, "tool"))
                .extracting(Work::purlWithVersion)
                .containsExactly("pkg:npm/%40viewer/here@3.0.1");
    }

    private Path library(String licence, Map<String, String> entries) throws IOException {
        Files.writeString(
                Files.createDirectories(repository.resolve("org/example/all/7")).resolve("all-7.pom"),
                "<project><licenses><license><name>" + licence + "</name></license></licenses></project>");
        Path folder = Files.createDirectories(repository.resolve("org/example/tool/1.2"));
        Files.writeString(
                folder.resolve("tool-1.2.pom"),
                "<project><parent><groupId>org.example</groupId><artifactId>all</artifactId><version>7</version></parent></project>");
        Path jar = folder.resolve("tool-1.2.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
