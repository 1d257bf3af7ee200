package dev.holdfast.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The test classes and their tags, read from the sources, so that a wrong plan fails before anything is built. */
final class TestSources {

    private static final Pattern TAG = Pattern.compile("@Tag\\(\"(\\w+)\"\\)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/\\*|\\*|//).*");
    private static final Pattern TYPE = Pattern.compile("(?m)^(?:\\w+ )*class \\w+(?: extends (\\w+))?");
    /** A method or a nested class, behind the lines of its annotations. */
    private static final Pattern MEMBER = Pattern.compile(
            "(?m)^( +@(?:.*\\R(?: +@| {8,}+| +}\\)))*.*\\R) +(?:\\w+ )*(?:void|class|\\w+<\\w+>) (\\w+)");

    private static final Pattern RUNS = Pattern.compile("@(Test|ParameterizedTest|RepeatedTest|TestFactory|Nested)\\b");

    /** @param tests each test method and nested class, with its tags and those of the class */
    record TestClass(String name, String path, Map<String, Set<String>> tests) {

        String module() {
            return path.substring(0, path.indexOf("/src/test/"));
        }
    }

    private final Map<String, String> paths = new TreeMap<>();
    private final Map<String, Set<String>> wordsByPath = new HashMap<>();
    private final Repository repository;

    TestSources(Repository repository) {
        this.repository = repository;
        for (String path : repository.files(List.of("*/src/test/java/*.java"))) {
            if (Files.exists(repository.file(path))) {
                paths.put(Path.of(path).getFileName().toString().replace(".java", ""), path);
            }
        }
    }

    /** The sources of the test classes that the text names, and of the classes of their own packages that those use. */
    Set<String> usedBy(String text) throws IOException {
        Set<String> used = new TreeSet<>(named(words(text), ""));
        Deque<String> unread = new ArrayDeque<>(used);
        while (!unread.isEmpty()) {
            String path = unread.pop();
            if (!wordsByPath.containsKey(path)) {
                wordsByPath.put(path, words(Files.readString(repository.file(path))));
            }
            named(wordsByPath.get(path), path.substring(0, path.lastIndexOf('/'))).stream()
                    .filter(used::add)
                    .forEach(unread::add);
        }
        return used;
    }

    private List<String> named(Set<String> words, String folder) {
        return words.stream()
                .map(paths::get)
                .filter(path -> path != null && path.startsWith(folder))
                .toList();
    }

    /** Those outside comments. */
    private static Set<String> words(String source) {
        return new HashSet<>(List.of(COMMENT.matcher(source).replaceAll("").split("\\W+")));
    }

    Optional<TestClass> named(String name) throws IOException {
        return paths.containsKey(name) ? Optional.of(read(name, paths.get(name))) : Optional.empty();
    }

    /** Two modules may have a class of one name, so this looks at the files and not at the names. */
    Collection<TestClass> all() throws IOException {
        List<TestClass> all = new ArrayList<>();
        for (String path : repository.files(List.of("*/src/test/java/*Test.java", "*/src/test/java/*IT.java"))) {
            if (Files.exists(repository.file(path))) {
                all.add(read(Path.of(path).getFileName().toString().replace(".java", ""), path));
            }
        }
        return all;
    }

    private TestClass read(String name, String path) throws IOException {
        Map<String, Set<String>> tests = new TreeMap<>();
        Set<String> classTags = new HashSet<>();
        for (String next = path; next != null; ) {
            String source = Files.readString(repository.file(next));
            Matcher type = TYPE.matcher(source);
            if (!type.find()) {
                break;
            }
            classTags.addAll(tags(source.substring(0, type.start())));
            MEMBER.matcher(source)
                    .results()
                    .filter(member -> RUNS.matcher(member.group(1)).find()
                            && member.group(1).startsWith("    @"))
                    .forEach(member -> tests.putIfAbsent(member.group(2), tags(member.group(1))));
            next = type.group(1) == null ? null : paths.get(type.group(1));
        }
        tests.values().forEach(tags -> tags.addAll(classTags));
        return new TestClass(name, path, tests);
    }

    private static Set<String> tags(String source) {
        return TAG.matcher(source).results().map(tag -> tag.group(1)).collect(Collectors.toCollection(HashSet::new));
    }
}
