package dev.holdfast.lab.bench;

import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.lab.demo.DemoCluster;
import dev.holdfast.lab.demo.DemoSettings;
import dev.holdfast.lab.demo.HangingDisk;
import dev.holdfast.lab.demo.How;
import dev.holdfast.lab.demo.Narrator;
import dev.holdfast.lab.demo.Pull;
import dev.holdfast.lab.demo.RehearsalRoom;
import dev.holdfast.lab.demo.Soak;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.guest.GivenData;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Hours under load. */
@Command(
        name = "soak",
        description = {
            "Inject faults into a cluster under load for hours and record the effects.",
            "It kills, disconnects and stalls nodes in turn. As root it also hangs their disks, each on a sparse 4 "
                    + "GiB image. Heartbeats and reports are deleted after 10 minutes instead of a week.",
        },
        footer = {
            "  ./holdfast bench soak --for 2h --resume soak.jsonl",
            "  ./holdfast bench soak --summary soak.jsonl   print the table without measuring",
        })
final class SoakCommand extends Verb {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final double MEGABYTE = 1024.0 * 1024;
    private static final String HEARTBEATS = TopicCatalogue.NODE_HEARTBEATS.name() + "-0";

    @Option(names = "--for", paramLabel = "DURATION", defaultValue = "2h", converter = DurationOption.class,
            description = "How long to run. Default: ${DEFAULT-VALUE}")
    private Duration length;

    @Option(names = "--profile", paramLabel = "PROFILE", defaultValue = "default",
            description = "Timing profile: rapid, fast, default or careful. Default: ${DEFAULT-VALUE}")
    private String profile;

    @Option(names = "--resume", paramLabel = "FILE", defaultValue = "soak.jsonl",
            description = "Append one line per fault to this file. Default: ${DEFAULT-VALUE}")
    private Path file;

    @Option(names = "--summary", paramLabel = "FILE", description = "Print the table for this results file. Measure nothing.")
    private Path summary;

    @Override
    public Integer call() {
        if (summary != null) {
            new SoakSummary(BenchFile.existing(summary).lines()).markdown().forEach(screen()::line);
            return ExitCode.OK;
        }
        if (!ClusterConfig.PROFILES.contains(profile)) {
            throw Failure.badInput("--profile '" + profile + "': must be rapid, fast, default or careful");
        }
        BenchFile results = BenchFile.open(file);
        Narrator narrator = new Narrator(screen());
        narrator.say("Writing measurements to " + file);
        if (!HangingDisk.isPossible()) {
            narrator.say("Skipping disk hangs: mounting a disk needs root");
        }
        DemoSettings settings = new DemoSettings(Pull.parse("owner"), How.KILL, profile, INTERVAL,
                DemoSettings.storageNamed("directory"), false, Optional.empty(), DemoGuest.installed("builtin"));
        boolean[] sound = {true};
        GivenData.of(spec())
                .map(folder -> RehearsalRoom.in(folder, settings, narrator))
                .orElseGet(() -> RehearsalRoom.temporary(settings, narrator))
                .use(cluster -> sound[0] = soak(cluster, settings, results));
        new SoakSummary(results.lines()).markdown().forEach(narrator::say);
        return sound[0] ? ExitCode.OK : ExitCode.FAILED;
    }

    private boolean soak(DemoCluster cluster, DemoSettings settings, BenchFile results) {
        String begun = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        long since = System.nanoTime();
        boolean[] sound = {true};
        try (Soak soak = new Soak(cluster, settings)) {
            soak.run(length, step -> {
                sound[0] &= step.fault() == null;
                String line = Json.line(Fields.of(SoakSummary.SOAK, begun)
                        .and("minute", Duration.ofNanos(System.nanoTime() - since).toMinutes())
                        .and("profile", profile)
                        .and("trouble", step.trouble().word())
                        .and("node", step.node())
                        .and("silentMs", step.silentMs())
                        .and("rowsLost", step.rowsLost())
                        .and("lapses", step.lapses())
                        .and("falseFencings", step.falseFencings())
                        .and("doubleRuns", step.doubleRuns())
                        .and("memoryMb", greatest(cluster, IdleCost::memoryOf))
                        .and("logMb", greatest(cluster, node -> megabytesIn(node.folder().kafka())))
                        .and("heartbeatsMb", greatest(cluster, node -> megabytesIn(node.folder().kafka().resolve(HEARTBEATS))))
                        .and("fault", step.fault()));
                results.append(line);
                if (screen().isJson()) {
                    screen().line(line);
                } else {
                    cluster.tell(line);
                }
            });
        }
        return sound[0];
    }

    private static double greatest(DemoCluster cluster, ToDoubleFunction<LocalNode> what) {
        return cluster.local().nodes().stream().mapToDouble(what).max().orElse(0);
    }

    private static double megabytesIn(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            double bytes = files.mapToLong(SoakCommand::allocated).sum();
            return Math.round(bytes / MEGABYTE * 10) / 10.0;
        } catch (IOException | UncheckedIOException vanishing) {
            return 0;
        }
    }

    /** Kafka makes its index files 10 MB long and fills them slowly. */
    private static long allocated(Path file) {
        try {
            return Files.isRegularFile(file) && !List.of(".index", ".timeindex").contains(extension(file)) ? Files.size(file) : 0;
        } catch (IOException gone) {
            return 0;
        }
    }

    private static String extension(Path file) {
        String name = file.getFileName().toString();
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }
}
