package dev.holdfast.lab.bench.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.lab.demo.DemoSettings;
import dev.holdfast.lab.demo.How;
import dev.holdfast.lab.demo.Narrator;
import dev.holdfast.lab.demo.Pull;
import dev.holdfast.lab.demo.RehearsalRoom;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.guest.GivenData;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures synchronous mirrors and live migration. */
@Command(
        name = "mirror",
        description = {
            "Measure a VM's synchronous mirror and its live migration.",
            "It runs PostgreSQL in a virtual machine on three nodes."
        },
        footer = {
            "  ./holdfast bench mirror --only writes,losses --runs 3",
            "  ./holdfast bench mirror --only pulls --runs 100 --resume mirror.jsonl",
        })
public final class MirrorCommand extends Verb {
    private static final List<String> MUST_BE_ZERO =
            List.of("rowsLost", "doubleRuns", "brokenConnections", "differences");

    private enum Part {
        WRITES,
        COMMITS,
        MIGRATIONS,
        LOSSES,
        PULLS,
        PAIRS,
        BLACKOUTS,
        SOAK
    }

    @Option(
            names = "--only",
            paramLabel = "PART",
            split = ",",
            defaultValue = "writes,losses",
            description = "writes; commits, with the mirror only; migrations (under infra/ci/bridge); "
                    + "losses of the mirror's node; pulls of the owner; pairs: the mirror's node, then the owner; "
                    + "blackouts of all nodes; soak. Default: ${DEFAULT-VALUE}")
    private List<Part> parts;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "3",
            description = "Of each part, 1 to 1000. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "1h",
            converter = DurationOption.class,
            description = "Of the soak. Default: ${DEFAULT-VALUE}")
    private Duration length;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            defaultValue = "default",
            description = "Timing profile: rapid, fast, default or careful. Default: ${DEFAULT-VALUE}")
    private String profile;

    @Option(names = "--secure", description = "Turn on access control, so that the writes travel over TLS.")
    private boolean secure;

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            defaultValue = "mirror.jsonl",
            description = "Append to this file and skip the runs it already has. Default: ${DEFAULT-VALUE}")
    private Path file;

    @Override
    public Integer call() {
        if (runs < 1 || runs > 1000) {
            throw Failure.badInput("--runs " + runs + ": must be 1 to 1000");
        }
        if (!ClusterConfig.PROFILES.contains(profile)) {
            throw Failure.badInput("--profile '" + profile + "': must be rapid, fast, default or careful");
        }
        if (parts.contains(Part.MIGRATIONS) && !MigrationPauses.hasBridge()) {
            throw Failure.badInput("--only migrations needs a bridge. Run as root: infra/ci/vm-image --postgres; "
                    + "infra/ci/bridge ./holdfast bench mirror ...");
        }
        Narrator narrator = new Narrator(screen());
        DemoSettings settings = new DemoSettings(
                Pull.parse("owner"),
                How.KILL,
                profile,
                ReplicationPolicy.DEFAULT.interval(),
                VolumeKind.DIRECTORY,
                secure,
                Optional.empty(),
                DemoGuest.installed("vm-postgres"));
        List<Part> missing = Stream.of(Part.values())
                .filter(part -> parts.contains(part) && done(part) < (part == Part.SOAK ? 1 : runs))
                .toList();
        if (!missing.isEmpty()) {
            GivenData.of(spec())
                    .map(folder -> RehearsalRoom.in(folder, settings, narrator))
                    .orElseGet(() -> RehearsalRoom.temporary(settings, narrator))
                    .use(cluster -> {
                        missing.forEach(part -> measure(part, new MirroredMachine(cluster)));
                        return isSound();
                    });
        }
        lines().stream()
                .collect(Collectors.groupingBy(
                        line -> line.path("what").asText(), LinkedHashMap::new, Collectors.toList()))
                .forEach((what, lines) -> narrator.say(what + ", " + lines.size() + " times: " + summary(lines)));
        return isSound() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void measure(Part part, MirroredMachine machine) {
        Consumer<Fields> results = figures -> keep(figures.and("part", part.name()));
        try {
            do {
                switch (part) {
                    case WRITES -> new WriteCosts(machine, results).run();
                    case COMMITS -> new WriteCosts(machine, results).commits();
                    case MIGRATIONS -> new MigrationPauses(machine, results).run(runs - done(part));
                    case LOSSES -> new NodeLosses(machine, results).mirror(done(part));
                    case PULLS -> new NodeLosses(machine, results).owner(done(part));
                    case PAIRS -> new NodeLosses(machine, results).mirrorThenOwner(done(part));
                    case BLACKOUTS -> new NodeLosses(machine, results).all();
                    case SOAK -> new MirrorSoak(machine, results).run(length);
                }
            } while (part != Part.SOAK && done(part) < runs);
        } catch (IOException failed) {
            throw Failure.failed("the measurement failed: " + failed.getMessage(), failed);
        }
    }

    /** A run's last line judges it, or is that of the mirror's writes. */
    private int done(Part part) {
        return (int) lines().stream()
                .filter(line -> line.path("part").asText().equals(part.name()))
                .filter(line -> line.has("rowsLost")
                        || Set.of(WriteCosts.LAST, WriteCosts.COMMITS)
                                .contains(line.path("what").asText()))
                .count();
    }

    private boolean isSound() {
        return lines().stream()
                .allMatch(line ->
                        MUST_BE_ZERO.stream().allMatch(name -> line.path(name).asInt() == 0));
    }

    /** Median, least and most of each figure. */
    private static String summary(List<JsonNode> lines) {
        return lines.getFirst()
                .propertyStream()
                .filter(figure -> figure.getValue().isNumber())
                .map(figure -> {
                    long[] all = lines.stream()
                            .mapToLong(line -> line.path(figure.getKey()).asLong())
                            .sorted()
                            .toArray();
                    return "%s %d (%d to %d)"
                            .formatted(figure.getKey(), all[all.length / 2], all[0], all[all.length - 1]);
                })
                .collect(Collectors.joining(", "));
    }

    private void keep(Fields figures) {
        screen().line(Json.line(figures));
        try {
            Files.writeString(file, Json.line(figures) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw Failure.failed(file + " cannot be written: " + failed.getMessage(), failed);
        }
    }

    private List<JsonNode> lines() {
        try {
            return Files.exists(file)
                    ? new ObjectMapper()
                            .readerFor(JsonNode.class)
                            .<JsonNode>readValues(file.toFile())
                            .readAll()
                    : List.of();
        } catch (IOException unreadable) {
            throw Failure.badInput(file + " is no results file of this command: " + unreadable.getMessage());
        }
    }
}
