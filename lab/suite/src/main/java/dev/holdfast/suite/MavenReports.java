package dev.holdfast.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What Surefire and Failsafe have reported. They count a skipped test as no failure. */
final class MavenReports {

    /** Down to the reports of a module in services/lib. */
    private static final int DEPTH = 6;

    private static final Pattern SKIP = Pattern.compile(
            "<testcase name=\"([^\"]*)\" classname=\"([^\"]*)\"[^>]*>\\s*<skipped((?s:.{0,400}?))(?:/>|\\R|</skipped>)");

    private MavenReports() {}

    /** Each skipped test, with its reason. */
    static List<String> skips(Path root) throws IOException {
        List<String> skips = new ArrayList<>();
        for (Path report : reports(root)) {
            SKIP.matcher(new String(Files.readAllBytes(report), StandardCharsets.UTF_8))
                    .results()
                    .forEach(skip -> skips.add(skip.group(2) + "#" + skip.group(1) + ":" + skip.group(3)));
        }
        return skips;
    }

    /** The simple names of the classes that have a report. */
    static Set<String> classes(Path root) throws IOException {
        return reports(root).stream()
                .map(report -> report.getFileName().toString().replaceFirst(".*[.-](\\w+)(\\$.*)?\\.xml", "$1"))
                .collect(Collectors.toSet());
    }

    private static List<Path> reports(Path root) throws IOException {
        try (Stream<Path> reports = Files.find(root, DEPTH, (path, _) -> isReport(path))) {
            return reports.toList();
        }
    }

    private static boolean isReport(Path path) {
        return path.toString().matches(".*/target/(surefire|failsafe)-reports/TEST-[^/]*\\.xml");
    }
}
