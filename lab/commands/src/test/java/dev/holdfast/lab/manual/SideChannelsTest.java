package dev.holdfast.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The manual lists all that travels beside the topics. {@code infra/lint/side-channels.txt} says which code belongs to each row. */
@NullMarked
class SideChannelsTest {
    private static final Path ROOT = Path.of("../..");
    private static final String SOURCES = "/src/main/java/dev/holdfast/";
    private static final String NO_CHANNEL = "No channel:";

    private static final Pattern TEXT_OR_COMMENT = Pattern.compile(
            "(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)'|/\\*.*?\\*/|//[^\\n]*");

    /** The JDK's and Micronaut's means, then our own clients, then a file in a node's folder "run" or "machine". */
    private static final Pattern CHANNEL = Pattern.compile(
            "\\b(?:(?:SSL)?(?:Server|Datagram|Multicast)?Socket(?:Factory)?|(?:Asynchronous)?(?:Server)?SocketChannel"
                    + "|DatagramChannel|UnixDomainSocketAddress|Https?(?:Client|Server)|openConnection)\\b"
                    + "|@(?:Controller|ServerWebSocket|Client)\\b"
                    + "|\\b(?:KernelSocket|SocketFile|PlainHttp|NodeHttp|NodeVersions|RequestClient|VoterCall)\\b"
                    + "|\\b(?:run|machine)(?:Folder)?(?:\\(\\))?(?:\\.toAbsolutePath\\(\\))?\\s*\\.resolve\\(");

    private static final Pattern ROUTE = Pattern.compile("@(?:Controller|Get|Post|Put|Patch|Delete)\\((.*)");
    private static final Pattern PATH = Pattern.compile("\"(/[^\"]*)\"");
    private static final Pattern NUMBER = Pattern.compile("\\b(\\d[\\d_]*)\\b");

    /** A constant that is called a port, or a number in the range of a node's ports. */
    private static final Pattern PORT = Pattern.compile("\\b(?:[A-Z]+_)*PORT = (\\d[\\d_]*)|\\b(19_?[01]\\d\\d)\\b");

    private static final Map<String, String> SOURCE_BY_CLASS = sources();
    private static final Map<String, List<String>> LISTED = listed();
    private static final String SECTION =
            read(ROOT.resolve("docs/architecture.md")).replaceFirst("(?s).*?\n## Side channels\n(.*?)\n## .*", "$1");

    @Test
    void theManualNamesEachPortOfTheCode() {
        Set<String> ports = new TreeSet<>(
                matches(NUMBER, code(Objects.requireNonNull(SOURCE_BY_CLASS.get("cluster.config.Ports")))));
        SOURCE_BY_CLASS.values().forEach(source -> ports.addAll(matches(PORT, source)));

        assertThat(ports.stream().map(port -> port.replace("_", "")).distinct())
                .as("the ports of the code; give a new one a row in 'Side channels' of docs/architecture.md")
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                matches(Pattern.compile("(?<=port |ports |\\d, |\\d and )(\\d{2,5})\\b"), SECTION)
                                        .stream(),
                                listed("\\d+").stream())
                        .distinct()
                        .toList());
    }

    @Test
    void eachClassWithASocketOrAFileOfTheNodeBelongsToARow() {
        assertThat(SOURCE_BY_CLASS.entrySet().stream()
                        .filter(source ->
                                CHANNEL.matcher(code(source.getValue())).find())
                        .map(Map.Entry::getKey))
                .as("classes with a channel; put a new one below its row in infra/lint/side-channels.txt")
                .containsExactlyInAnyOrderElementsOf(listed("[a-z].*"));
    }

    /** The console's pages are one channel. */
    @Test
    void eachRouteOfANodeBelongsToARow() {
        assertThat(SOURCE_BY_CLASS.entrySet().stream()
                        .filter(source -> !source.getKey().startsWith("console."))
                        .flatMap(source -> matches(ROUTE, source.getValue()).stream())
                        .flatMap(route -> matches(PATH, route).stream())
                        .distinct())
                .as("paths of routes; put a new one below its row in infra/lint/side-channels.txt")
                .containsExactlyInAnyOrderElementsOf(listed("/.*"));
    }

    @Test
    void theFileAndTheManualHaveTheSameRows() {
        List<String> beginnings = LISTED.keySet().stream()
                .filter(row -> !row.startsWith(NO_CHANNEL))
                .toList();

        assertThat(matches(Pattern.compile("(?m)^\\| (?!channel \\|)(.+) \\| .+ \\|$"), SECTION))
                .map(row ->
                        beginnings.stream().filter(row::startsWith).findFirst().orElse(row))
                .containsExactlyElementsOf(beginnings);
    }

    private static List<String> listed(String form) {
        return LISTED.values().stream()
                .flatMap(List::stream)
                .filter(word -> word.matches(form))
                .toList();
    }

    private static Map<String, List<String>> listed() {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        List<String> words = new ArrayList<>();
        for (String line :
                read(ROOT.resolve("infra/lint/side-channels.txt")).lines().toList()) {
            if (line.startsWith(" ")) {
                words.addAll(List.of(line.strip().split(" +")));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                words = new ArrayList<>();
                rows.put(line, words);
            }
        }
        return rows;
    }

    private static String code(String source) {
        return TEXT_OR_COMMENT.matcher(source).replaceAll("");
    }

    /** The last group that took part in each match. */
    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> Objects.requireNonNullElse(match.group(match.groupCount()), match.group(1)))
                .toList();
    }

    private static Map<String, String> sources() {
        try (Stream<Path> files = Files.walk(ROOT.resolve("services"))) {
            return files.filter(file ->
                            file.toString().contains(SOURCES) && file.toString().endsWith(".java"))
                    .collect(Collectors.toMap(
                            file -> file.toString()
                                    .replaceAll(".*" + SOURCES + "|\\.java$", "")
                                    .replace('/', '.'),
                            SideChannelsTest::read));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
