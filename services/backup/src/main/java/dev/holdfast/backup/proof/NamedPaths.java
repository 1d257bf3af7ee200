package dev.holdfast.backup.proof;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.host.process.SearchPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths of the node that a specification names.
 *
 * @param code programs, scripts, libraries and class paths: they need what lies beside them
 * @param other all others
 */
record NamedPaths(Set<Path> code, Set<Path> other) {

    private static final Set<String> BEFORE_CODE =
            Set.of("-cp", "-classpath", "--class-path", "-p", "--module-path", "-jar");
    private static final Pattern CODE_SETTING =
            Pattern.compile("(--(class|module)-path|[A-Z_]*PATH|[A-Z_]+_HOME)=.*", Pattern.DOTALL);
    private static final Pattern CODE_NAME = Pattern.compile("/opt/.*|.*/(s?bin|lib)|.*\\.(jar|py|js|sh|rb|pl|php)");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s:=,;\"'<>|&()]+");

    static NamedPaths of(GuestSpec spec, Placeholders values) {
        NamedPaths named = new NamedPaths(new TreeSet<>(), new TreeSet<>(discs(spec)));
        Map<String, String> environment = spec.environmentWith(values);
        String path = environment.getOrDefault("PATH", SearchPath.inherited());
        environment.forEach((name, value) -> named.add(name + "=" + value, false));
        named.addCommand(
                spec.machine() == null ? values.expand("command", spec.command()) : List.of("qemu-system-x86_64"),
                path);
        if (spec.probe() instanceof ProbeSpec.Command probe) {
            named.addCommand(values.expand("probe.command", probe.command()), path);
        }
        return named;
    }

    /** The images of discs outside the volume that are on this node. */
    static List<Path> discs(GuestSpec spec) {
        return spec.machine() == null
                ? List.of()
                : spec.machine().disks().stream()
                        .map(disk -> Path.of(disk.file()))
                        .filter(Path::isAbsolute)
                        .filter(Files::isRegularFile)
                        .toList();
    }

    private void addCommand(List<String> command, String path) {
        SearchPath.of(path).find(command.getFirst()).ifPresent(program -> code.add(program.normalize()));
        for (int i = 1; i < command.size(); i++) {
            add(command.get(i), BEFORE_CODE.contains(command.get(i - 1)));
        }
    }

    private void add(String text, boolean isCode) {
        if (text.contains(Passwords.IN_FILE)) {
            return;
        }
        // Whole if it is a path, which may have blanks; else word by word, as a script.
        Stream<String> words = Stream.of(text.substring(text.indexOf('=') + 1).split(":"))
                .flatMap(part ->
                        Files.exists(Path.of(withoutStar(part))) ? Stream.of(part) : BETWEEN_WORDS.splitAsStream(part));
        Stream<String> before = BETWEEN_WORDS.splitAsStream(text.substring(0, text.indexOf('=') + 1));
        Stream.concat(before, words).filter(word -> word.startsWith("/")).forEach(word -> {
            Path path = Path.of(withoutStar(word)).normalize();
            (isCode || CODE_SETTING.matcher(text).matches() || looksLikeCode(path) ? code : other).add(path);
        });
    }

    private static String withoutStar(String word) {
        return word.endsWith("/*") ? word.substring(0, word.length() - 1) : word;
    }

    private static boolean looksLikeCode(Path path) {
        return CODE_NAME.matcher(path.toString()).matches() || Files.isRegularFile(path) && Files.isExecutable(path);
    }
}
