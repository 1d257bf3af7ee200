package dev.holdfast.debian;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.cyclonedx.exception.GeneratorException;

/** Writes the documents into {@code target}, from where they are packed. It runs in the folder of this module. */
public final class DocumentsMain {

    private static final Path COMMAND_LINE = Path.of("../../services/cli/target");
    private static final Path TARGET = Path.of("target");

    private DocumentsMain() {}

    /** Takes the number of the release, and the end of the names of Holdfast's own jars. */
    public static void main(String[] args) throws IOException, GeneratorException {
        List<Work> works = worksInJars(args[1]);
        write(TARGET.resolve("notices-all"), args[0], works);
        works.add(Inventory.runtime());
        write(TARGET.resolve("notices-amd64"), args[0], works);

        compress(Files.readAllBytes(Path.of("changelog")), TARGET.resolve("changelog.gz"));
        try (DirectoryStream<Path> pages = Files.newDirectoryStream(TARGET.resolve("share/man/man1"))) {
            for (Path page : pages) {
                compress(uncompressed(page), page);
            }
        }
    }

    private static List<Work> worksInJars(String ownSuffix) throws IOException {
        Inventory inventory = new Inventory(Supplement.parse(Files.readString(Path.of("supplements.txt"))));
        List<Work> works = new ArrayList<>();
        for (String jar : Files.readString(COMMAND_LINE.resolve("libraries.classpath"))
                .strip()
                .split(":")) {
            works.addAll(inventory.ofLibrary(Path.of(jar)));
        }
        try (DirectoryStream<Path> modules = Files.newDirectoryStream(COMMAND_LINE.resolve("lib"), "*" + ownSuffix)) {
            for (Path jar : modules) {
                works.addAll(
                        inventory.ofModule(jar, jar.getFileName().toString().replace(ownSuffix, "")));
            }
        }
        works.sort(Comparator.comparing(Work::location, String.CASE_INSENSITIVE_ORDER));
        return works;
    }

    private static void write(Path folder, String release, List<Work> works) throws IOException, GeneratorException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("notices.txt"), Notices.of(works));
        Files.writeString(folder.resolve("bom.cdx.json"), BillOfMaterials.of(release, works));
    }

    private static byte[] uncompressed(Path file) throws IOException {
        try (InputStream bytes = new GZIPInputStream(Files.newInputStream(file))) {
            return bytes.readAllBytes();
        }
    }

    /** Debian's policy asks for "gzip -9", which the JDK's own stream cannot record in its header. */
    private static void compress(byte[] bytes, Path file) throws IOException {
        GzipParameters best = new GzipParameters();
        best.setCompressionLevel(Deflater.BEST_COMPRESSION);
        try (OutputStream out = new GzipCompressorOutputStream(Files.newOutputStream(file), best)) {
            out.write(bytes);
        }
    }
}
