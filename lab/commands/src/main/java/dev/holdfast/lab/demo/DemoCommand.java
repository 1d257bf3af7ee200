package dev.holdfast.lab.demo;

import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.guest.GivenData;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.receipt.ReceiptFiles;
import dev.holdfast.view.receipt.ReceiptSecrets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The demonstration: a cluster, a database under load, a pulled plug, and the receipt. */
@Command(
        name = "demo",
        description = {
            "Show a failover on a local three-node cluster.",
            "It starts a database under load, powers off one node and measures how the database recovers.",
        },
        footer = {
            "  ./holdfast demo                                   power off the node that runs the database",
            "  ./holdfast demo --pull worst --how silence        worst case: the node with all roles goes silent",
            "  ./holdfast demo --profile fast --runs 3 -o json   three runs, one JSON line each",
            "  ./holdfast demo --storage zfs --interval 2s       use ZFS pools; the failed node keeps the lost rows",
            "  ./holdfast demo --guest postgres                  use this host's PostgreSQL",
            "  ./holdfast demo --guest vm --synchronous          use a small virtual machine, and lose no row",
            "  ./holdfast demo --keep --data /var/tmp/demo       leave the cluster running afterwards",
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every run passed",
            "1:a run failed, or the demo itself failed",
            "2:invalid command line; nothing was started",
            "3:no run failed, but one could not be set up as a valid test",
        })
public final class DemoCommand extends Verb implements TopCommand {


    @Option(
            names = "--guest",
            paramLabel = "KIND",
            defaultValue = "builtin",
            description = "The guest to run. builtin: a small database that comes with Holdfast. postgres: the "
                    + "installed PostgreSQL. vm: a small virtual machine on the installed QEMU. vm-postgres: a "
                    + "virtual machine with PostgreSQL in it. Default: ${DEFAULT-VALUE}")
    private String guest;

    @Option(names = "--synchronous", description = "Mirror each write of the virtual machine. A lost row fails the run.")
    private boolean synchronous;

    @Option(
            names = "--pull",
            paramLabel = "WHOM",
            defaultValue = "owner",
            description = "The node to power off. owner: the node that runs the database. worst: the same, after it "
                    + "has taken all other roles too. Or a node name: a, b or c. Default: ${DEFAULT-VALUE}")
    private String pull;

    @Option(
            names = "--how",
            paramLabel = "HOW",
            defaultValue = "kill",
            description = "How the node fails. kill: all its processes get SIGKILL, and the other nodes see "
                    + "connection resets. silence: its network links go silent first, as in a real power failure. "
                    + "Default: ${DEFAULT-VALUE}")
    private How how;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "1",
            description = "Number of runs. The node is powered on again between runs. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            defaultValue = "default",
            description = "Timing: rapid, fast, default or careful. Default: ${DEFAULT-VALUE}")
    private String profile;

    @Option(
            names = "--interval",
            paramLabel = "DURATION",
            defaultValue = "5s",
            converter = DurationOption.class,
            description = "Time between snapshots of the database, 1s to 24h. Default: ${DEFAULT-VALUE}")
    private Duration interval;

    @Option(
            names = "--storage",
            paramLabel = "KIND",
            defaultValue = "directory",
            description = "Storage for the database's volume: directory or zfs. zfs creates its own pools and needs "
                    + "root and infra/ci/prepare. With zfs the demo powers the node on again and shows the data "
                    + "it kept. Default: ${DEFAULT-VALUE}")
    private String storage;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = DurationOption.class,
            description = "Time limit for the database to answer again. Default: 19s, 25s or 43s by profile")
    private Duration limit;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write the receipt of the last run to this file, as a printable HTML page.")
    private Path html;

    @Option(
            names = "--secure",
            description = "Turn on access control: certificates, passwords, access rules and signed heartbeats.")
    private boolean secure;

    @Option(names = "--keep", description = "Leave the cluster running at the end, all nodes on.")
    private boolean keep;

    @Override
    public Integer call() {
        DemoSettings settings = settings();
        Narrator narrator = new Narrator(screen());
        RehearsalRoom room = GivenData.of(spec())
                .map(folder -> RehearsalRoom.in(folder, settings, narrator))
                .orElseGet(() -> RehearsalRoom.temporary(settings, narrator));
        List<Verdict> verdicts = new ArrayList<>();
        room.use(cluster -> {
            rehearse(cluster, settings, verdicts);
            if (keep) {
                room.keep();
            }
            return verdicts.stream().allMatch(verdict -> verdict == Verdict.PASS);
        });
        return Verdict.exitCode(verdicts);
    }

    private void rehearse(DemoCluster cluster, DemoSettings settings, List<Verdict> verdicts) {
        Rehearsal rehearsal = new Rehearsal(cluster);
        for (int run = 1; run <= runs; run++) {
            cluster.narrator().say("");
            cluster.narrator().say("Run " + run + " of " + runs + ": pull " + settings.pull());
            RunResult result = rehearsal.run(run, settings);
            boolean switchOn = run < runs || keep || settings.storage() == VolumeKind.ZFS;
            RunResult whole = switchOn ? rehearsal.restore().map(result::with).orElse(result) : result;
            verdicts.add(whole.verdict());
            print(whole);
            file(cluster, rehearsal);
        }
    }

    private void file(DemoCluster cluster, Rehearsal rehearsal) {
        if (html != null) {
            rehearsal.receipt().ifPresent(receipt -> {
                ClusterConfig config = cluster.local().config();
                try (JournalSource journal = JournalSource.of(ClusterAccess.to(config, cluster.local().folder()), config.name())) {
                    ReceiptFiles.page(html, receipt, config.name(), ReceiptSecrets.of(journal.history(_ -> {}), receipt));
                }
                cluster.narrator().say("  the receipt is saved as " + html);
            });
        }
    }

    private void print(RunResult result) {
        if (screen().format() == OutputFormat.JSON) {
            screen().line(Json.line(result.fields()));
        } else if (screen().format() == OutputFormat.TSV) {
            if (result.run() == 1) {
                screen().line(String.join("\t", result.fields().map().keySet()));
            }
            screen().line(result.fields().map().values().stream().map(DemoCommand::cell).collect(Collectors.joining("\t")));
        }
    }

    private static String cell(Object value) {
        return value == null ? "-" : String.valueOf(value).replaceAll("\\p{Cntrl}+", " ");
    }

    private DemoSettings settings() {
        require(ClusterConfig.PROFILES.contains(profile), "--profile '" + profile + "': must be rapid, fast, default or careful");
        require(runs >= 1 && runs <= 1_000, "--runs " + runs + ": must be 1 to 1000");
        DemoSettings.checkInterval(interval);
        require(limit == null || limit.isPositive(), "--limit: must be greater than 0, for example 30s");
        Pull whom = Pull.parse(pull);
        require(whom.kind() != Pull.Kind.NAMED || List.of("a", "b", "c").contains(whom.node()),
                "--pull '" + pull + "': must be owner, worst, or one of the nodes a, b and c");
        return new DemoSettings(
                whom, how, profile, interval, DemoSettings.storageNamed(storage),
                secure, Optional.ofNullable(limit), synchronous ? DemoGuest.installed(guest).synchronous() : DemoGuest.installed(guest));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Failure.badInput(otherwise);
        }
    }
}
