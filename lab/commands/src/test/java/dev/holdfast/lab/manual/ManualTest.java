package dev.holdfast.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The README and the pages in docs: their commands parse, their links resolve, and each page can be found. */
class ManualTest {

    private static final Path ROOT = root();
    private static final Path README = ROOT.resolve("README.md");

    /** Generated from the commands' help: its code blocks hold synopses, which are no command lines. */
    private static final String REFERENCE = "commands.md";

    @Test
    void everyCommandInACodeBlockParses() throws IOException {
        CommandLine holdfast = Holdfast.commandLine();
        List<String> refused = new ArrayList<>();
        int tried = 0;
        for (Page page : pages()) {
            for (String line : page.name().equals(REFERENCE) ? List.<String>of() : page.code()) {
                Optional<List<String>> arguments = ShellLine.holdfastArguments(line);
                if (arguments.isPresent()) {
                    tried++;
                    refusal(holdfast, arguments.get())
                            .ifPresent(why -> refused.add(page.name() + ": " + line + ": " + why));
                }
            }
        }

        assertThat(refused).isEmpty();
        assertThat(tried).isGreaterThan(100);
    }

    @Test
    void aCommandWithAnUnknownOptionIsNoticed() {
        List<String> arguments = ShellLine.holdfastArguments("a# holdfast guest stop db --why 'a # b' --nope # stops")
                .orElseThrow();

        assertThat(arguments).containsExactly("guest", "stop", "db", "--why", "a # b", "--nope");
        assertThat(refusal(Holdfast.commandLine(), arguments).orElseThrow()).contains("--nope");
    }

    @Test
    void everyRelativeLinkResolves() throws IOException {
        assertThat(pages().stream().flatMap(ManualTest::brokenLinks)).isEmpty();
    }

    @Test
    void aMissingFileAndAMissingAnchorAreNoticed() {
        Page page = Page.of(README, "[a](docs/none.md) [b](docs/timing.md#none) [c](docs/timing.md#profiles)");

        assertThat(brokenLinks(page)).containsExactly("README.md: docs/none.md", "README.md: docs/timing.md#none");
    }

    @Test
    void everyPageIsInTheTableOfContents() throws IOException {
        Pattern row = Pattern.compile("^\\|.*?]\\(([\\w-]+\\.md)\\)", Pattern.MULTILINE);

        assertThat(docs().stream().map(Page::name).filter(name -> !name.equals("README.md")))
                .containsExactlyInAnyOrderElementsOf(
                        Page.read(ROOT.resolve("docs/README.md")).found(row));
    }

    @Test
    void everyTestThatAPageNamesExists() throws IOException {
        Pattern test = Pattern.compile("`([A-Z]\\w*[a-z](?:Test|IT))`");
        List<String> sources = new ArrayList<>();
        for (String folder : List.of("schemas", "services", "lab", "e2e-tests", "infra")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                files.map(file -> file.getFileName().toString()).forEach(sources::add);
            }
        }
        List<String> named =
                pages().stream().flatMap(page -> page.found(test).stream()).toList();

        assertThat(named).isNotEmpty().allMatch(name -> sources.contains(name + ".java"));
    }

    /** Only parses: no command runs. */
    private static Optional<String> refusal(CommandLine holdfast, List<String> arguments) {
        try {
            holdfast.parseArgs(arguments.toArray(String[]::new));
            return Optional.empty();
        } catch (ParameterException wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    private static Stream<String> brokenLinks(Page page) {
        return page.relativeLinks().stream()
                .filter(link -> !resolves(page, link))
                .map(link -> page.name() + ": " + link);
    }

    private static boolean resolves(Page page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || Page.read(target).anchors().contains(parts[1]));
    }

    private static List<Page> pages() throws IOException {
        return Stream.concat(Stream.of(Page.read(README)), docs().stream()).toList();
    }

    private static List<Page> docs() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("docs"))) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .map(Page::read)
                    .toList();
        }
    }

    private static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("docs/concepts.md"))) {
            folder = folder.getParent();
        }
        return folder;
    }
}
