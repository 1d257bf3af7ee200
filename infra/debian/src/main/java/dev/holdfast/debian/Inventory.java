package dev.holdfast.debian;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.cyclonedx.model.License;
import org.cyclonedx.util.LicenseResolver;

/** Finds the works of others in jars. It fails where it cannot give a notice, so that no package is built without one. */
final class Inventory {

    static final String LIBRARIES = "/usr/lib/holdfast/lib/";

    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(.*/)?[\\w-]*(licen[cs]e|notice|copying|authors|_lic)[\\w.-]*");

    /** Their standard texts have a blank for the holder, whose name has to be passed on. */
    private static final Pattern NAMES_ITS_HOLDER = Pattern.compile("MIT|ISC|BSD-.*");

    private final List<Supplement> supplements;
    private final Map<String, Optional<String>> identifiers = new HashMap<>();

    Inventory(List<Supplement> supplements) {
        this.supplements = supplements;
    }

    /** The runtime is made from the JDK that runs this program. */
    static Work runtime() {
        return new Work(
                "pkg:generic/openjdk",
                Optional.of(Runtime.version().toString()),
                "/usr/lib/holdfast/runtime",
                List.of("GPL-2.0-with-classpath-exception"),
                Optional.of("Oracle and others; built by " + System.getProperty("java.vendor")
                        + ". The licences of its parts are in its folder legal."),
                Optional.of(System.getProperty("java.vendor.url")),
                Map.of());
    }

    /** A jar in Maven's local repository, followed by the works inside it. */
    List<Work> ofLibrary(Path jar) throws IOException {
        Pom pom = Pom.beside(jar);
        Optional<Supplement> supplement = supplements.stream()
                .filter(each -> each.isAboutTheJarItself() && each.jar().equals(pom.artifact()))
                .findFirst();
        List<String> licences = supplement
                .map(known -> List.of(known.licence()))
                .orElseGet(() -> pom.licences().stream()
                        .map(name -> identifier(name).orElseThrow(() -> unknown(jar, "an unknown licence, " + name)))
                        .toList());
        if (licences.isEmpty()) {
            throw unknown(jar, "no licence");
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            Map<String, String> texts = legalTexts(zip);
            if (supplement.isEmpty()
                    && texts.isEmpty()
                    && licences.stream().anyMatch(NAMES_ITS_HOLDER.asMatchPredicate())) {
                throw unknown(jar, "no copyright notice, which its licence demands");
            }
            List<Work> works = new ArrayList<>();
            works.add(new Work(
                    "pkg:maven/" + pom.group() + "/" + pom.artifact(),
                    Optional.of(pom.version()),
                    LIBRARIES + jar.getFileName(),
                    licences,
                    supplement.map(Supplement::copyright),
                    pom.homepage(),
                    texts));
            works.addAll(inside(zip, pom.artifact(), Map.of()));
            return works;
        }
    }

    /** The works inside a jar of Holdfast. */
    List<Work> ofModule(Path jar, String artifact) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return inside(zip, artifact, legalTexts(zip));
        }
    }

    private List<Work> inside(ZipFile zip, String artifact, Map<String, String> textsOfJar) throws IOException {
        List<Work> works = new ArrayList<>();
        for (Supplement part : supplements) {
            if (part.jar().equals(artifact)
                    && !part.isAboutTheJarItself()
                    && zip.stream().anyMatch(entry -> entry.getName().startsWith(part.folder()))) {
                Map<String, String> texts = new TreeMap<>(textsOfJar);
                texts.keySet().removeIf(path -> !path.startsWith(part.folder()) && !path.startsWith("META-INF/"));
                works.add(new Work(
                        part.purl(),
                        version(zip, part),
                        LIBRARIES + Path.of(zip.getName()).getFileName() + "!/" + part.folder(),
                        List.of(part.licence()),
                        Optional.of(part.copyright()),
                        Optional.empty(),
                        texts));
            }
        }
        return works;
    }

    /** fetch-viewers leaves NAME@VERSION in a file, and Flink's notice lists GROUP:ARTIFACT:VERSION. */
    private static Optional<String> version(ZipFile zip, Supplement part) throws IOException {
        String fetched = read(zip, part.folder() + "version").strip();
        if (!fetched.isEmpty()) {
            return Optional.of(fetched.substring(fetched.lastIndexOf('@') + 1));
        }
        String coordinates = part.purl().replace("pkg:maven/", "").replace('/', ':');
        return Pattern.compile(Pattern.quote(coordinates) + ":(\\S+)")
                .matcher(read(zip, "META-INF/NOTICE"))
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    private static Map<String, String> legalTexts(ZipFile zip) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (ZipEntry entry : Collections.list(zip.entries())) {
            String path = entry.getName();
            if (!path.endsWith(".class") && LEGAL_FILE.matcher(path).matches()) {
                texts.put(path, read(zip, path));
            }
        }
        return texts;
    }

    private static String read(ZipFile zip, String path) throws IOException {
        ZipEntry entry = zip.getEntry(path);
        try (InputStream bytes = entry == null ? InputStream.nullInputStream() : zip.getInputStream(entry)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The resolver reads its list of licences anew at each call. */
    private Optional<String> identifier(String licenceName) {
        return identifiers.computeIfAbsent(
                licenceName,
                name -> Optional.ofNullable(LicenseResolver.resolve(name, false))
                        .map(choice -> choice.getItems().getFirst().getLicense())
                        .map(License::getId));
    }

    private static IllegalStateException unknown(Path jar, String what) {
        return new IllegalStateException(
                jar.getFileName() + " has " + what + ". Add a line for it to infra/debian/supplements.txt.");
    }
}
