package dev.holdfast.suite;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The list of units. Its first lines explain its format.
 *
 * @param replaced test classes that need no unit, because units do their work
 */
record UnitFile(List<Unit> units, Set<String> replaced) {

    static final String PATH = "infra/ci/units.txt";

    /** Every unit covers these paths. */
    private static final String OF_ALL = "@all";

    static UnitFile read(Repository repository, TestSources sources) throws IOException {
        Map<String, List<String>> groups = new HashMap<>();
        List<Unit> units = new ArrayList<>();
        Set<String> replaced = new HashSet<>();
        for (Line line : Line.read(repository.file(PATH))) {
            List<String> words = line.words();
            if (words.getFirst().startsWith("@")) {
                groups.put(words.getFirst(), expand(line, words.subList(1, words.size()), groups));
            } else if (words.getFirst().equals("replaced")) {
                replaced.addAll(words.subList(1, words.size()));
            } else {
                Unit unit = unit(line, groups, sources);
                if (units.stream().anyMatch(other -> other.name().equals(unit.name()))) {
                    throw line.wrong("a unit named " + unit.name() + " stands above; rename one");
                }
                units.add(unit);
            }
        }
        return new UnitFile(units, replaced);
    }

    Unit named(String name) {
        return units.stream()
                .filter(unit -> unit.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new BadInput("there is no unit '" + name + "'; --status lists them"));
    }

    private static Unit unit(Line line, Map<String, List<String>> groups, TestSources sources) throws IOException {
        List<String> fields = List.of(line.text().split("\\s+\\|\\s+", 5));
        if (fields.size() < 4 || !fields.getFirst().matches("\\w[\\w.-]*")) {
            throw line.wrong("write a unit as: name | time limit | paths | command");
        }
        Duration limit = Durations.parse(fields.get(1))
                .orElseThrow(() -> line.wrong("the time limit is '" + fields.get(1) + "'; " + Durations.EXAMPLES));
        String command = fields.get(3);
        List<String> covers = expand(line, List.of(fields.get(2).split("\\s+")), groups);
        covers.addAll(groups.getOrDefault(OF_ALL, List.of()));
        covers.addAll(sources.usedBy(command));
        Optional<String> unavailable = fields.stream().skip(4).findFirst();
        return new Unit(fields.getFirst(), limit, command, covers, unavailable.map(line::pattern));
    }

    private static List<String> expand(Line line, List<String> words, Map<String, List<String>> groups) {
        List<String> paths = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith("@") && !groups.containsKey(word)) {
                throw line.wrong("no line above defines the paths " + word);
            }
            paths.addAll(groups.getOrDefault(word, List.of(word)));
        }
        return paths;
    }
}
