package dev.holdfast.debian;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.cyclonedx.Version;
import org.cyclonedx.model.Component;
import org.cyclonedx.parsers.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the documents in the built packages with what those packages hold. */
class NoticesIT {

    private static final String DOC = "/usr/share/doc/holdfast/";
    private static final String CONSOLE = Inventory.LIBRARIES + "holdfast-console-0.1.0-SNAPSHOT.jar";
    private static final String CONFLUENT = Inventory.LIBRARIES + "confluent-client-0.1.0-SNAPSHOT.jar";

    @ParameterizedTest
    @MethodSource("products")
    void allThatAPackageBundlesIsInItsNoticesAndItsBillOfMaterials(Path deb) throws Exception {
        Map<String, byte[]> files = files(deb);
        List<String> bundled = new ArrayList<>(foreignJars(files));
        bundled.remove(CONFLUENT);
        if (files.containsKey("/usr/lib/holdfast/runtime/bin/java")) {
            bundled.add("/usr/lib/holdfast/runtime");
        }
        List<String> inOurJars = new ArrayList<>(viewers(files.get(CONSOLE)));
        inOurJars.add(CONFLUENT + "!/io/confluent/kafka/");
        inOurJars.add(CONFLUENT + "!/io/confluent/shaded/guava/");
        String notices = new String(files.get(DOC + "notices.txt"), StandardCharsets.UTF_8);
        byte[] bom = files.get(DOC + "bom.cdx.json");
        List<Component> components = new JsonParser().parse(bom).getComponents();

        assertThat(new JsonParser().validate(bom, Version.VERSION_16)).isEmpty();
        assertThat(components.stream().map(Component::getBomRef).filter(place -> !place.contains("!/")))
                .as("jars that an earlier build has left go away with 'mvn clean'")
                .hasSizeGreaterThan(50)
                .containsExactlyInAnyOrderElementsOf(bundled);
        assertThat(components)
                .filteredOn(component -> component.getVersion() != null)
                .extracting(Component::getBomRef)
                .containsAll(inOurJars);
        assertThat(notices.lines().filter(line -> line.startsWith("  Place:")).map(line -> line.split(" +")[2]))
                .containsAll(bundled)
                .containsAll(inOurJars);
        assertThat(notices.contains("Apache Kafka\nCopyright"))
                .as("the NOTICE in Kafka's jars")
                .isTrue();
        assertThat(notices.contains("Apache Flink\nCopyright"))
                .as("the NOTICE in Flink's jar")
                .isTrue();
    }

    @Test
    void theLaboratoryBundlesNothingOfOthers() throws IOException {
        Map<String, byte[]> files = files(Path.of("target/holdfast-lab.deb"));

        assertThat(files).containsKey("/usr/share/doc/holdfast-lab/copyright");
        assertThat(foreignJars(files)).isEmpty();
    }

    @Test
    void theChangelogBeginsWithThisRelease() throws IOException {
        assertThat(Files.readString(Path.of("changelog")))
                .startsWith("holdfast (" + System.getProperty("release") + ")");
    }

    /** The package with a runtime is built on amd64 only. */
    static Stream<Path> products() {
        return Stream.concat(
                Stream.of(Path.of("target/holdfast.deb")),
                Stream.of(Path.of("target/holdfast_amd64.deb")).filter(Files::exists));
    }

    private static List<String> foreignJars(Map<String, byte[]> files) {
        return files.keySet().stream()
                .filter(path -> path.endsWith(".jar") && !path.startsWith("/usr/lib/holdfast/runtime/"))
                .filter(path -> !path.startsWith(Inventory.LIBRARIES + "holdfast-"))
                .toList();
    }

    /** Each folder among the console's assets came from npm. A build without npm has none. */
    private static List<String> viewers(byte[] console) throws IOException {
        List<String> folders = new ArrayList<>();
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(console))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (entry.getName().matches("assets/[^/]+/")) {
                    folders.add(CONSOLE + "!/" + entry.getName());
                }
            }
        }
        return folders;
    }

    /** By their installed paths. Only the documents and the console's jar are read. */
    private static Map<String, byte[]> files(Path deb) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ArArchiveInputStream members =
                new ArArchiveInputStream(new BufferedInputStream(Files.newInputStream(deb)))) {
            String member;
            do {
                member = members.getNextEntry().getName();
            } while (!member.equals("data.tar.gz"));
            TarArchiveInputStream data = new TarArchiveInputStream(new GZIPInputStream(members, 1 << 16));
            for (TarArchiveEntry entry = data.getNextEntry(); entry != null; entry = data.getNextEntry()) {
                String path = entry.getName().substring(".".length());
                files.put(path, path.startsWith(DOC) || path.equals(CONSOLE) ? data.readAllBytes() : new byte[0]);
            }
        }
        return files;
    }
}
