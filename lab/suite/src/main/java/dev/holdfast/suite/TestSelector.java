package dev.holdfast.suite;

import java.util.List;
import java.util.Set;

/**
 * Tests as {@code infra/ci/junit} takes them: {@code Class}, or {@code Class#one+another}.
 *
 * @param methods empty for all
 */
record TestSelector(String className, List<String> methods) {

    static TestSelector parse(String text) {
        String[] parts = text.split("#", 2);
        return new TestSelector(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split("\\+")));
    }

    /**
     * Whether a test with those tags is of that kind. A test tagged {@code release} is not {@code long}, even if its class is.
     *
     * @param kind {@code long}, {@code release}, {@code all} for both and the quick tests, or {@code bench}
     */
    static boolean isOfKind(String kind, Set<String> tags) {
        return tags.contains("bench") == kind.equals("bench")
                && switch (kind) {
                    case "all", "bench" -> true;
                    case "long" -> tags.contains("long") && !tags.contains("release");
                    case "release" -> tags.contains("release");
                    default -> throw new BadInput("'" + kind + "' is no kind of test; use long, release or all");
                };
    }

    boolean selects(String method) {
        return methods.isEmpty() || methods.contains(method);
    }

    @Override
    public String toString() {
        return methods.isEmpty() ? className : className + "#" + String.join("+", methods);
    }
}
