package dev.holdfast.lab.bench;

import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.lab.demo.DemoCluster;
import dev.holdfast.lab.demo.DemoSettings;
import dev.holdfast.lab.demo.How;
import dev.holdfast.lab.demo.Narrator;
import dev.holdfast.lab.demo.Pauses;
import dev.holdfast.lab.demo.PowerCuts;
import dev.holdfast.lab.demo.Pull;
import dev.holdfast.lab.demo.RehearsalRoom;
import dev.holdfast.lab.guest.GivenData;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Whether power fencing cuts healthy nodes. */
@Command(
        name = "pauses",
        description = {
            "Pause healthy nodes under load and count how many lose their power.",
            "Each pause stops the services and the broker of one node for 1 to 5 s. Every third stops two nodes, which stalls the log.",
        },
        footer = {
            "  ./holdfast bench pauses --for 1h --resume pauses.jsonl",
            "  ./holdfast bench pauses --summary pauses.jsonl   print the table without measuring",
        })
final class PausesCommand extends Verb {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "1h",
            converter = DurationOption.class,
            description = "How long to run. Default: ${DEFAULT-VALUE}")
    private Duration length;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            defaultValue = "default",
            description = "Timing profile: rapid, fast, default or careful. Default: ${DEFAULT-VALUE}")
    private String profile;

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            defaultValue = "pauses.jsonl",
            description = "Append one line per pause to this file. Default: ${DEFAULT-VALUE}")
    private Path file;

    @Option(
            names = "--summary",
            paramLabel = "FILE",
            description = "Print the table for this results file. Measure nothing.")
    private Path summary;

    private boolean isSound = true;

    @Override
    public Integer call() {
        if (summary != null) {
            new PausesSummary(BenchFile.existing(summary).lines()).markdown().forEach(screen()::line);
            return ExitCode.OK;
        }
        if (!ClusterConfig.PROFILES.contains(profile)) {
            throw Failure.badInput("--profile '" + profile + "': must be rapid, fast, default or careful");
        }
        if (!Bmcs.areInstalled()) {
            throw Failure.badInput("'bench pauses' " + Bmcs.INSTALL);
        }
        BenchFile results = BenchFile.open(file);
        Narrator narrator = new Narrator(screen());
        narrator.say("Writing measurements to " + file);
        DemoSettings settings = new DemoSettings(
                Pull.parse("owner"), How.KILL, profile, INTERVAL, VolumeKind.DIRECTORY, false, Optional.empty());
        GivenData.of(spec())
                .map(folder -> RehearsalRoom.in(folder, settings, narrator))
                .orElseGet(() -> RehearsalRoom.temporary(settings, narrator))
                .use(cluster -> measure(cluster, settings, results));
        new PausesSummary(results.lines()).markdown().forEach(narrator::say);
        return isSound ? ExitCode.OK : ExitCode.FAILED;
    }

    private boolean measure(DemoCluster cluster, DemoSettings settings, BenchFile results) {
        try (PowerCuts power = PowerCuts.setUp(cluster, Duration.ZERO)) {
            new Pauses(cluster, power).run(length, pause -> {
                isSound &= pause.cuts() == 0 && pause.doubleRuns() == 0;
                String line = Json.line(Fields.of("profile", profile)
                        .and("paused", pause.nodes().size() == 1 ? "one node" : "two nodes")
                        .and("nodes", pause.nodes())
                        .and("pausedMs", pause.pausedMs())
                        .and("silentMs", settings.timing().beat().toMillis() * pause.silentRounds())
                        .and("suspicions", pause.suspicions())
                        .and("orders", pause.orders())
                        .and("cuts", pause.cuts())
                        .and("lapses", pause.lapses())
                        .and("doubleRuns", pause.doubleRuns()));
                results.append(line);
                screen().line(line);
            });
        }
        return isSound;
    }
}
