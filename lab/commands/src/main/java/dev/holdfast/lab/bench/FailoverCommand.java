package dev.holdfast.lab.bench;

import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.demo.DemoCluster;
import dev.holdfast.lab.demo.DemoSettings;
import dev.holdfast.lab.demo.How;
import dev.holdfast.lab.demo.Narrator;
import dev.holdfast.lab.demo.Pull;
import dev.holdfast.lab.demo.QuickProfile;
import dev.holdfast.lab.demo.RehearsalRoom;
import dev.holdfast.lab.demo.Verdict;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.guest.GivenData;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Failovers, again and again. */
@Command(
        name = "failover",
        description = {
            "Measure failover time over many simulated power failures.",
            "It starts one cluster per profile and prints a summary of each phase.",
        },
        footer = {
            "  ./holdfast bench failover --runs 10 --pull owner,worst --profile fast,default --idle --resume runs.jsonl",
            "  ./holdfast bench failover --fencing power,silence --how kill,silence --profile fast,rapid --resume runs.jsonl",
            "  ./holdfast bench failover --guest vm --storage zfs --how kill,silence --pull owner --profile fast",
            "  ./holdfast bench failover --summary runs.jsonl   print the tables without measuring",
        })
final class FailoverCommand extends Verb {

    /** Java compiles a method after some hundred calls, and an idle node calls most of them once a second. */
    private static final int WARM_UP_FACTOR = 2;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "10",
            description = "Number of valid runs for each combination. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--pull", paramLabel = "WHOM", split = ",", defaultValue = "owner,worst",
            description = "Nodes to power off, as in 'demo': owner, worst, or node names. Default: ${DEFAULT-VALUE}")
    private List<String> pulls;

    @Option(names = "--profile", paramLabel = "PROFILE", split = ",", defaultValue = "fast,default",
            description = "Timing profiles: rapid, fast, default, careful. Default: ${DEFAULT-VALUE}")
    private List<String> profiles;

    @Option(names = "--how", paramLabel = "HOW", split = ",", defaultValue = "kill",
            description = "How the node fails, as in 'demo': kill, silence. Default: ${DEFAULT-VALUE}")
    private List<How> hows;

    @Option(names = "--fencing", paramLabel = "KIND", split = ",", defaultValue = Scenario.SILENCE,
            description = "How the node is fenced: power (fence_ipmilan and a simulated BMC), silence (no BMC answers). "
                    + "Default: ${DEFAULT-VALUE}")
    private List<String> fencings;

    @Option(names = "--bmc-delay", paramLabel = "DURATION", defaultValue = "0s", converter = DurationOption.class,
            description = "How long a BMC takes to switch the power off. Use a results file for each value. Default: ${DEFAULT-VALUE}")
    private Duration bmcDelay;

    @Option(names = "--rehearsals", paramLabel = "N", defaultValue = "5",
            hidden = true,
            description = "Losses to rehearse before profile quick is set. With fewer than 5 its lease is 6 s. Default: ${DEFAULT-VALUE}")
    private int rehearsals;

    @Option(names = "--guest", paramLabel = "KIND", defaultValue = "builtin",
            description = "The guest, as in 'demo': builtin, postgres, vm or vm-postgres. Default: ${DEFAULT-VALUE}")
    private String guest;

    @Option(names = "--synchronous", description = "Mirror the virtual machine, as in 'demo'.")
    private boolean synchronous;

    @Option(names = "--storage", paramLabel = "KIND", defaultValue = "directory",
            description = "The storage, as in 'demo': directory or zfs. Default: ${DEFAULT-VALUE}")
    private String storage;

    @Option(names = "--interval", paramLabel = "DURATION", defaultValue = "5s", converter = DurationOption.class,
            description = "Time between snapshots, as in 'demo'. Each run waits for two or three. Default: ${DEFAULT-VALUE}")
    private Duration interval;

    @Option(names = "--resume", paramLabel = "FILE",
            description = "Append to this file and skip the runs it already has. Default: a new file in the current folder")
    private Path resume;

    @Option(names = "--idle", description = "Also measure the resources that an idle node uses. That takes 6 minutes for each profile.")
    private boolean idle;

    @Option(names = "--idle-time", paramLabel = "DURATION", defaultValue = "2m", converter = DurationOption.class,
            hidden = true, description = "How long to measure the idle cluster.")
    private Duration idleTime;

    @Option(names = "--summary", paramLabel = "FILE", description = "Print the tables for this results file. Measure nothing.")
    private Path summary;

    @Override
    public Integer call() {
        if (summary != null) {
            new Summary(BenchFile.existing(summary).lines()).markdown().forEach(screen()::line);
            return ExitCode.OK;
        }
        check();
        Path path = resume != null ? resume : Path.of("failover-"
                + LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")) + ".jsonl");
        BenchFile file = BenchFile.open(path);
        Narrator narrator = new Narrator(screen());
        narrator.say("Writing measurements to " + path);
        List<Verdict> verdicts = new ArrayList<>();
        profiles.forEach(profile -> measure(profile, file, narrator, verdicts));
        new Summary(file.lines()).markdown().forEach(narrator::say);
        return verdicts.isEmpty() ? ExitCode.OK : Verdict.exitCode(verdicts);
    }

    private void measure(String profile, BenchFile file, Narrator narrator, List<Verdict> verdicts) {
        List<Plan.Step> steps = plan().missing(profile, file.lines());
        boolean idleMissing = idle && file.lines().stream()
                .noneMatch(line -> line.isIdle() && profile.equals(line.text("profile")));
        if (steps.isEmpty() && !idleMissing) {
            narrator.say("Profile " + profile + ": all runs are already measured");
            return;
        }
        DemoSettings settings =
                new DemoSettings(Pull.parse("owner"), How.KILL, profile, interval, DemoSettings.storageNamed(storage),
                        false, Optional.empty(), guest());
        GivenData.of(spec())
                .map(folder -> RehearsalRoom.in(folder.resolve(profile), settings, narrator))
                .orElseGet(() -> RehearsalRoom.temporary(settings, narrator))
                .use(cluster -> {
                    if (settings.timing().isQuick()) {
                        QuickProfile.set(cluster, rehearsals);
                    }
                    if (idleMissing) {
                        idle(cluster, profile, file, narrator);
                    }
                    List<Verdict> found = new Failovers(cluster, settings, line -> keep(file, line)).run(steps, bmcDelay);
                    verdicts.addAll(found);
                    return !found.contains(Verdict.FAIL);
                });
    }

    private void idle(DemoCluster cluster, String profile, BenchFile file, Narrator narrator) {
        Duration warmUp = idleTime.multipliedBy(WARM_UP_FACTOR);
        narrator.say("Waiting " + warmUp.toSeconds() + " s until the nodes have compiled their code");
        Waiting.pause(warmUp);
        narrator.say("Watching the idle cluster for " + idleTime.toSeconds() + " s");
        for (Fields line : IdleCost.measure(cluster.local(), profile, idleTime)) {
            keep(file, line.and(Measured.IDLE_ROLES, cluster.rolesOf(String.valueOf(line.map().get(Measured.IDLE_NODE)))));
        }
    }

    private void keep(BenchFile file, Fields line) {
        String json = Json.line(line);
        file.append(json);
        if (screen().isJson()) {
            screen().line(json);
        }
    }

    private DemoGuest guest() {
        return synchronous ? DemoGuest.installed(guest).synchronous() : DemoGuest.installed(guest);
    }

    private Plan plan() {
        List<Scenario> scenarios = new ArrayList<>();
        for (String profile : profiles) {
            for (String pull : pulls) {
                for (How how : hows) {
                    fencings.forEach(fencing -> scenarios.add(
                            new Scenario(profile, pull, how.name().toLowerCase(Locale.ROOT),
                                    synchronous ? guest + " synchronous" : guest, storage, fencing)));
                }
            }
        }
        return new Plan(scenarios, runs);
    }

    private void check() {
        require(runs >= 1 && runs <= 1_000, "--runs " + runs + ": must be 1 to 1000");
        profiles.forEach(profile -> require(ClusterConfig.PROFILES.contains(profile) || profile.equals(Timing.QUICK.profile()),
                "--profile '" + profile + "': must be rapid, fast, default or careful"));
        require(rehearsals >= 0 && rehearsals <= 10, "--rehearsals " + rehearsals + ": must be 0 to 10");
        pulls.forEach(pull -> require(List.of("owner", "worst", "a", "b", "c").contains(pull),
                "--pull '" + pull + "': must be owner, worst, or one of the nodes a, b and c"));
        fencings.forEach(fencing -> require(List.of(Scenario.POWER, Scenario.SILENCE).contains(fencing),
                "--fencing '" + fencing + "': must be power or silence"));
        require(!fencings.contains(Scenario.POWER) || Bmcs.areInstalled(), "--fencing power " + Bmcs.INSTALL);
        DemoSettings.checkInterval(interval);
        DemoSettings.storageNamed(storage);
        guest();
        require(idleTime.compareTo(Duration.ofSeconds(1)) >= 0, "--idle-time: must be 1s or more");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Failure.badInput(otherwise);
        }
    }
}
