package dev.holdfast.suite;

import dev.holdfast.suite.TestSources.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks, before anything is built, that the gate fits its budget and that every long test runs in the gate or in a unit. */
final class PlanCheck {

    /** Only a command that begins so runs its tests as they are; any other repeats them with other tools or options. */
    private static final Pattern JUNIT =
            Pattern.compile("(.*)infra/ci/junit(?: +--own-network)?((?: +-D\\S+)*) +(\\w+) +(.*)");

    private static final String PRODUCT = "services/*/src/main/*";

    private final TestSources sources;
    private final List<String> problems = new ArrayList<>();
    private final Set<String> planned = new HashSet<>();

    private PlanCheck(TestSources sources) {
        this.sources = sources;
    }

    static List<String> problems(Repository repository, TestSources sources, GateFile gate, UnitFile units)
            throws IOException {
        PlanCheck check = new PlanCheck(sources);
        check.budget(gate);
        for (GateFile.Entry entry : gate.tests()) {
            check.planned.addAll(check.select(GateFile.PATH, "long", entry.selector()));
        }
        for (Unit unit : units.units()) {
            check.unit(unit);
        }
        check.paths(repository, units);
        check.leftOut(units.replaced());
        return check.problems;
    }

    private void budget(GateFile gate) {
        if (gate.onASlowHost().compareTo(gate.budget()) > 0) {
            problems.add("the gate takes " + Durations.text(gate.onASlowHost()) + " on a slow host, and its budget is "
                    + Durations.text(gate.budget()) + ". Shorten a test, or move one to " + UnitFile.PATH);
        }
    }

    /** A change to code that no unit covers would leave every pass standing. */
    private void paths(Repository repository, UnitFile units) {
        List<String> covered = units.units().stream()
                .flatMap(unit -> unit.covers().stream())
                .distinct()
                .toList();
        covered.stream()
                .filter(path -> !Files.exists(repository.file(path))
                        && repository.files(List.of(path)).isEmpty())
                .forEach(path -> problems.add(UnitFile.PATH + " names the path " + path + ", which has no file"));
        Set<String> uncovered = new TreeSet<>(repository.files(List.of(PRODUCT)));
        repository.files(covered).forEach(uncovered::remove);
        uncovered.stream()
                .map(path -> path.substring(0, path.lastIndexOf('/')))
                .distinct()
                .forEach(folder -> problems.add("no unit covers all of " + folder + ". Name it in " + UnitFile.PATH));
    }

    private void unit(Unit unit) throws IOException {
        Matcher junit = JUNIT.matcher(unit.command());
        if (!junit.matches()) {
            return;
        }
        for (String selector : junit.group(4).split("\\s+")) {
            List<String> tests = select("unit " + unit.name(), junit.group(3), TestSelector.parse(selector));
            if (junit.group(1).isEmpty() && junit.group(2).isEmpty()) {
                planned.addAll(tests);
            }
        }
    }

    /** The tests that it selects, each as path and method. */
    private List<String> select(String where, String kind, TestSelector selector) throws IOException {
        Optional<TestClass> found = sources.named(selector.className());
        List<String> methods = found.stream()
                .flatMap(type -> type.tests().entrySet().stream())
                .filter(test -> selector.selects(test.getKey()) && TestSelector.isOfKind(kind, test.getValue()))
                .map(test -> test.getKey())
                .toList();
        if (methods.isEmpty() || !methods.containsAll(selector.methods())) {
            problems.add(where + " names " + selector + ", but there is no such test of the kind " + kind);
        }
        return methods.stream()
                .map(method -> found.orElseThrow().path() + "#" + method)
                .toList();
    }

    private void leftOut(Set<String> replaced) throws IOException {
        for (TestClass type : sources.all()) {
            type.tests().forEach((method, tags) -> {
                boolean isLong = TestSelector.isOfKind("long", tags) || TestSelector.isOfKind("release", tags);
                if (isLong && !replaced.contains(type.name()) && !planned.contains(type.path() + "#" + method)) {
                    problems.add(type.name() + "#" + method + " runs nowhere. Add it to " + GateFile.PATH + " or "
                            + UnitFile.PATH);
                }
            });
        }
    }
}
