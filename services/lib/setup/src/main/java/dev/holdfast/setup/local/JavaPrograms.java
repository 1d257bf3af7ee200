package dev.holdfast.setup.local;

import dev.holdfast.host.process.JavaProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java and the class path that the cluster's processes are started with. */
final class JavaPrograms {

    private JavaPrograms() {}

    /** This process's own, with absolute entries: the others have another working folder. */
    static JavaProgram own() {
        JavaProgram own = JavaProgram.ofThisProcess();
        return new JavaProgram(own.java(), byFolder(own.classPath()));
    }

    /**
     * The same class path with a folder in the place of all of its libraries. A supervisor keeps it for as long as it runs, and
     * the next release has other versions of some: what it starts after an upgrade takes those that are there then.
     */
    static String byFolder(String classPath) {
        return byFolder(classPath, JavaPrograms::libraries);
    }

    /** @param libraries lists the libraries in a folder; asked once for each folder */
    static String byFolder(String classPath, Function<Path, List<Path>> libraries) {
        List<Path> entries = Arrays.stream(classPath.split(File.pathSeparator)).map(entry -> Path.of(entry).toAbsolutePath()).toList();
        Set<Path> named = new HashSet<>(entries);
        Set<Path> replaced = entries.stream()
                .map(Path::getParent)
                .distinct()
                .map(libraries)
                .filter(beside -> beside.size() > 1 && named.containsAll(beside))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        Set<String> shorter = new LinkedHashSet<>();
        for (Path entry : entries) {
            shorter.add(replaced.contains(entry) ? entry.resolveSibling("*").toString() : entry.toString());
        }
        return String.join(File.pathSeparator, shorter);
    }

    private static List<Path> libraries(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
