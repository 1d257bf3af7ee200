package dev.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which module and package may use which, as the sources and the POMs show it. */
class RoomsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Path CLI = ROOT.resolve("services/cli/src/main/java/dev/holdfast/cli");
    private static final AllowedImports ALLOWED = AllowedImports.parse(read(ROOT.resolve("infra/lint/imports.txt")));

    /** An import, or a class of ours that is named in full outside texts and comments. */
    private static final String USE =
            "(?m)^(?:import (?:static )?|[^\"*/\\n]*?(?=dev\\.holdfast\\.[\\w.]+\\.[A-Z]))([\\w.]+)";

    /** All of Kafka that is outside its clients, and what those call internal. */
    private static final String KAFKA_INTERNAL = "(?m)^import (?:static )?(kafka\\.|scala\\.|com\\.yammer\\."
            + "|org\\.apache\\.kafka\\.(?!clients\\.|common\\.|streams\\.)|org\\.apache\\.kafka\\.[\\w.]*\\.internals?\\.)";

    @ParameterizedTest
    @MethodSource("product")
    void theProductDoesNotUseTheLaboratory(String module) {
        Path main = ROOT.resolve(module).resolve("src/main");

        assertThat(matches(main, "dev[./]holdfast[./](lab|simulator)\\b")).isEmpty();
        assertThat(dependencies(module)).noneMatch(each -> each.module().equals("lab"));
        assertThat(dependencies(module)).noneMatch(each -> each.module().equals("simulator") && !each.isForTests());
    }

    @ParameterizedTest
    @MethodSource("rooms")
    void aModuleImportsOnlyWhatTheFileAllows(String module) {
        List<Use> uses = matches(ROOT.resolve(module).resolve("src/main/java"), USE);

        assertThat(uses)
                .isNotEmpty()
                .filteredOn(use -> !ALLOWED.allows(packageOf(use.file()), use.name()))
                .as("imports that infra/lint/imports.txt does not allow")
                .isEmpty();
    }

    @Test
    void eachModuleKeepsKafkasInternalsInOnePackageAndTheManualListsThem() {
        List<String> packages = read(ROOT.resolve("infra/lint/kafka-internals.txt"))
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
        String manual = read(ROOT.resolve("docs/kafka.md"));
        List<Path> users = rooms().flatMap(
                        module -> matches(ROOT.resolve(module).resolve("src/main/java"), KAFKA_INTERNAL).stream())
                .map(Use::file)
                .distinct()
                .toList();

        assertThat(packages.stream().map(name -> name.replaceFirst("\\..*", "")))
                .doesNotHaveDuplicates();
        assertThat(users).isNotEmpty().allSatisfy(file -> {
            assertThat(packages)
                    .as("a package for %s", file)
                    .anyMatch(name -> (packageOf(file) + ".").startsWith("dev.holdfast." + name + "."));
            assertThat(manual.contains("`" + file.getFileName().toString().replace(".java", "`")))
                    .as("a row for %s", file)
                    .isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({"heartbeat", "quorum", "replication", "recovery"})
    void theFileLetsNoServiceAndNoLibraryImportAService(String service) {
        assertThat(ALLOWED.rooms().keySet())
                .filteredOn(room -> ALLOWED.allows("dev.holdfast." + room, "dev.holdfast." + service + ".Any"))
                .contains(service, "node")
                .isSubsetOf(service, "node", "lab");
    }

    @ParameterizedTest
    @MethodSource("rooms")
    void noPackageGrowsFarBeyondThirtyFiles(String module) {
        assertThat(matches(ROOT.resolve(module).resolve("src/main/java"), "(?m)^package ([\\w.]+);").stream()
                        .collect(Collectors.groupingBy(Use::name, Collectors.counting())))
                .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(35));
    }

    @ParameterizedTest
    @CsvSource({"core", "recovery"})
    void thePackagesOfAServiceFormNoCircle(String service) {
        assertThat(packagesInCircles(service)).isEmpty();
    }

    @Test
    void noPackageOfTheCommandLineImportsFromItsRoot() {
        assertThat(matches(CLI, "import (?:static )?dev\\.holdfast\\.cli\\.([A-Z*]\\w*)"))
                .filteredOn(use -> !use.file().getParent().equals(CLI))
                .isEmpty();
    }

    @Test
    void whatCommandsShareImportsNoPackageWithACommand() {
        Set<String> withCommands = matches(CLI, "(@Command)\\(").stream()
                .map(use -> CLI.relativize(use.file()).getName(0).toString())
                .collect(Collectors.toSet());

        assertThat(withCommands).contains("guest", "node").doesNotContain("verb");
        assertThat(matches(CLI.resolve("verb"), "import (?:static )?dev\\.holdfast\\.cli\\.(\\w+)"))
                .filteredOn(use -> withCommands.contains(use.name()))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("modules")
    void aModuleSaysInThreeSentencesWhatItIsForWhatGoesInAndWhatComesOut(String module) {
        Path sources = ROOT.resolve(module).resolve(module.equals("e2e-tests") ? "src/test" : "src/main");
        List<Path> topPackages = children(sources.resolve("java/dev/holdfast"));
        assertThat(topPackages).hasSize(1);

        String file = read(topPackages.getFirst().resolve("package-info.java"));
        String comment = file.substring(file.indexOf("/**") + 3, file.indexOf("*/"))
                .replaceAll("[\\s*]+", " ")
                .strip();

        String[] sentences = comment.split("(?<=\\.) ");
        assertThat(sentences).hasSize(3).allMatch(sentence -> sentence.endsWith("."));
        assertThat(sentences[1]).startsWith("In go");
        assertThat(sentences[2]).startsWith("Out come");
    }

    static Stream<String> product() {
        return Stream.concat(Stream.of("schemas"), Stream.concat(modulesIn("services"), modulesIn("services/lib")));
    }

    static Stream<String> rooms() {
        return Stream.concat(product(), modulesIn("lab"));
    }

    static Stream<String> modules() {
        return Stream.concat(rooms(), Stream.of("e2e-tests"));
    }

    private static List<String> packagesInCircles(String service) {
        Map<String, Set<String>> uses = new HashMap<>();
        for (Use use : matches(ROOT.resolve("services/" + service + "/src/main/java"), USE)) {
            String from = packageOf(use.file());
            String to = use.name().replaceFirst("\\.([A-Z].*)?$", "");
            if (!to.equals(from)) {
                uses.computeIfAbsent(from, _ -> new HashSet<>()).add(to);
            }
        }
        assertThat(uses).isNotEmpty();
        return uses.keySet().stream()
                .filter(name -> reachedFrom(name, uses).contains(name))
                .toList();
    }

    private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(uses.get(start));
        while (!open.isEmpty()) {
            String name = open.pop();
            if (reached.add(name)) {
                open.addAll(uses.getOrDefault(name, Set.of()));
            }
        }
        return reached;
    }

    private static String packageOf(Path file) {
        return file.getParent().toString().replaceFirst(".*/src/main/java/", "").replace('/', '.');
    }

    private static Stream<String> modulesIn(String folder) {
        List<Path> modules = children(ROOT.resolve(folder)).stream()
                .filter(each -> Files.exists(each.resolve("pom.xml")))
                .toList();
        assertThat(modules).isNotEmpty();
        return modules.stream().map(each -> folder + "/" + each.getFileName());
    }

    private record Dependency(String module, boolean isForTests) {}

    private static List<Dependency> dependencies(String module) {
        Pattern ours = Pattern.compile("<artifactId>\\s*holdfast-([\\w-]+)");
        return Pattern.compile("(?s)<dependency>.*?</dependency>")
                .matcher(read(ROOT.resolve(module).resolve("pom.xml")))
                .results()
                .flatMap(block -> ours.matcher(block.group())
                        .results()
                        .map(name -> new Dependency(name.group(1), block.group().contains("<scope>test</scope>"))))
                .toList();
    }

    private record Use(Path file, String name) {}

    /** The first group of each match, in each file below the folder. */
    private static List<Use> matches(Path folder, String regex) {
        Pattern pattern = Pattern.compile(regex);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .flatMap(file -> pattern.matcher(read(file)).results().map(found -> new Use(file, found.group(1))))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<Path> children(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
