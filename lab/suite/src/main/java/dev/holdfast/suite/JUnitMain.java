package dev.holdfast.suite;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs test classes without Maven, for {@code infra/ci/junit}, and reports as {@link CommandRun} expects. */
public final class JUnitMain implements TestExecutionListener {

    private final PrintStream out;
    private final Map<String, Long> begun = new HashMap<>();
    private final Set<String> selected = new HashSet<>();
    private int passed;
    private int failed;
    private int skipped;
    private int failedBeforeClass;

    private JUnitMain(PrintStream out) {
        this.out = out;
    }

    /** @param arguments a kind of test, then selectors with the full names of their classes */
    public static void main(String[] arguments) {
        List<String> all = List.of(arguments);
        // Explicitly, because a test may have left a thread behind.
        System.exit(run(all.getFirst(), all.subList(1, all.size()), System.out));
    }

    static int run(String kind, List<String> tests, PrintStream out) {
        List<TestSelector> selectors = tests.stream().map(TestSelector::parse).toList();
        JUnitMain report = new JUnitMain(out);
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(report.selects(kind, selectors, test));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectors.stream()
                                        .map(selector -> DiscoverySelectors.selectClass(selector.className()))
                                        .toList())
                                .filters(filter)
                                .build(),
                        report);
        selectors.forEach(selector -> report.requireFound(kind, selector));
        out.println(report.passed + " passed, " + report.failed + " failed, " + report.skipped + " skipped");
        if (report.failed > 0) {
            return 1;
        }
        return report.skipped > 0 ? CommandRun.EXIT_SKIPPED : 0;
    }

    private boolean selects(String kind, List<TestSelector> selectors, TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return true;
        }
        Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
        boolean isSelected = false;
        for (TestSelector selector : selectors) {
            boolean isOfClass = (method.getClassName() + "$").startsWith(selector.className() + "$");
            if (isOfClass && selector.selects(method.getMethodName()) && TestSelector.isOfKind(kind, tags)) {
                selected.add(selector.className());
                selected.add(selector.className() + "#" + method.getMethodName());
                isSelected = true;
            }
        }
        return isSelected;
    }

    private void requireFound(String kind, TestSelector selector) {
        if (!selected.contains(selector.className())
                || !selector.methods().stream()
                        .allMatch(name -> selected.contains(selector.className() + "#" + name))) {
            failed++;
            out.println(CommandRun.FAILED + selector + " names no test of the kind " + kind);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        begun.put(test.getUniqueId(), System.nanoTime());
        if (isTopClass(test)) {
            failedBeforeClass = failed;
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        out.println(CommandRun.SKIPPED + name(test) + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        long seconds = Math.ceilDiv(System.nanoTime() - begun.remove(test.getUniqueId()), 1_000_000_000L);
        String reason = result.getThrowable().map(Throwable::getMessage).orElse("");
        switch (result.getStatus()) {
            case ABORTED -> executionSkipped(test, reason);
            case FAILED -> {
                failed++;
                out.println(CommandRun.FAILED + name(test) + ": "
                        + reason.strip().lines().findFirst().orElse(""));
                result.getThrowable().ifPresent(cause -> cause.printStackTrace(out));
            }
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    passed++;
                    out.println("passed: " + name(test) + " in " + seconds + " s");
                } else if (isTopClass(test) && failed == failedBeforeClass) {
                    out.println(CommandRun.SECONDS + seconds + " " + name(test));
                }
            }
        }
    }

    private static boolean isTopClass(TestIdentifier test) {
        return test.getUniqueIdObject().getLastSegment().getType().equals("class");
    }

    private static String name(TestIdentifier test) {
        return switch (test.getSource().orElse(null)) {
            case MethodSource method -> simple(method.getClassName()) + "#" + test.getLegacyReportingName();
            case ClassSource type -> simple(type.getClassName());
            case null, default -> test.getDisplayName();
        };
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
