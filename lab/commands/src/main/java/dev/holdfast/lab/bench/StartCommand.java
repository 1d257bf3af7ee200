package dev.holdfast.lab.bench;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.lab.bench.StartRun.Step;
import dev.holdfast.lab.bench.StartRun.Time;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** How long commands and nodes take to start. */
@Command(
        name = "start",
        description = {
            "Measure how long a command, a new cluster and a node take to start.",
            "Each run makes a cluster, runs four commands five times each, and restarts one node. Times are medians.",
        },
        footer = "  ./holdfast bench start --beside ../last-release/holdfast")
final class StartCommand extends Verb {

    @Option(
            names = "--beside",
            paramLabel = "LAUNCHER",
            description = "Also measure this other installation, in turns, and show the ratios. It must be built.")
    private Path other;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "3",
            description = "Runs of each installation. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(
            names = "--guests",
            paramLabel = "N",
            defaultValue = "1",
            description = "Stopped guests in each cluster. Default: ${DEFAULT-VALUE}")
    private int guests;

    @Override
    public Integer call() {
        if (runs < 1) {
            throw Failure.badInput("--runs " + runs + ": must be 1 or more");
        }
        if (guests < 1) {
            throw Failure.badInput("--guests " + guests + ": must be 1 or more");
        }
        if (other != null && !(Files.isRegularFile(other) && Files.isExecutable(other))) {
            throw Failure.badInput("--beside " + other + ": must be the program 'holdfast' of another installation");
        }
        Path ofCheckout = Path.of(System.getProperty("holdfast.home", "."), "holdfast");
        String own = Files.isRegularFile(ofCheckout) ? ofCheckout.toString() : "holdfast";
        List<Time> ours = new ArrayList<>();
        List<Time> theirs = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            ours.addAll(measure(own));
            if (other != null) {
                theirs.addAll(measure(other.toAbsolutePath().toString()));
            }
        }
        for (Step step : Step.values()) {
            show(step, ours, theirs);
        }
        return ExitCode.OK;
    }

    private List<Time> measure(String launcher) {
        try {
            Path data = Files.createTempDirectory("holdfast-start");
            List<Time> times = new StartRun(launcher, data, guests).measure();
            FileTree.delete(data);
            times.forEach(time -> screen().progress(launcher + " " + text(time)));
            return times;
        } catch (IOException failed) {
            throw Failure.failed("cannot measure " + launcher + ": " + failed.getMessage(), failed);
        }
    }

    private void show(Step step, List<Time> ours, List<Time> theirs) {
        Time own = median(step, ours);
        String line = text(own);
        Fields fields =
                Fields.of("step", step.label()).and("seconds", own.seconds()).and("cpuSeconds", own.cpuSeconds());
        if (!theirs.isEmpty()) {
            Time beside = median(step, theirs);
            line += String.format(
                    Locale.ROOT,
                    "; beside it %.2f s, CPU %.2f s; ratio %.2f, CPU %.2f",
                    beside.seconds(),
                    beside.cpuSeconds(),
                    own.seconds() / beside.seconds(),
                    own.cpuSeconds() / beside.cpuSeconds());
            fields = fields.and("besideSeconds", beside.seconds()).and("besideCpuSeconds", beside.cpuSeconds());
        }
        screen().result(line, fields);
    }

    private static String text(Time time) {
        return String.format(
                Locale.ROOT, "%s: %.2f s, CPU %.2f s", time.step().label(), time.seconds(), time.cpuSeconds());
    }

    private static Time median(Step step, List<Time> all) {
        List<Time> times = all.stream().filter(time -> time.step() == step).toList();
        return new Time(step, median(times, Time::seconds), median(times, Time::cpuSeconds));
    }

    private static double median(List<Time> times, ToDoubleFunction<Time> value) {
        return new Series(times.stream().map(value::applyAsDouble).toList())
                .median()
                .orElseThrow();
    }
}
