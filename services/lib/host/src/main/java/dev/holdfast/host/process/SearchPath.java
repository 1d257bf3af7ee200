package dev.holdfast.host.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders in which programs are looked for, as a shell does. Relative folders are left out: what they mean depends
 * on where a process was started.
 */
public record SearchPath(List<Path> folders) {

    private static final String USUAL = "/usr/local/bin:/usr/bin:/bin";

    public SearchPath {
        folders = folders.stream().filter(Path::isAbsolute).toList();
    }

    /** From the value of a variable such as PATH. */
    public static SearchPath of(String value) {
        return new SearchPath(Stream.of(value.split(":")).map(Path::of).toList());
    }

    public static SearchPath here() {
        return of(inherited());
    }

    /** The value of PATH in this process, or the usual one. */
    public static String inherited() {
        return System.getenv().getOrDefault("PATH", USUAL);
    }

    /** Followed by the folders of system tools, which the path of an ordinary user lacks. */
    public SearchPath withSystemTools() {
        return new SearchPath(Stream.concat(folders.stream(), of("/usr/sbin:/sbin").folders.stream())
                .toList());
    }

    /** @param program a name, or an absolute path */
    public Optional<Path> find(String program) {
        return folders.stream()
                .map(folder -> folder.resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    public boolean has(String program) {
        return find(program).isPresent();
    }
}
