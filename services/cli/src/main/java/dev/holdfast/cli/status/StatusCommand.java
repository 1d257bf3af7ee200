package dev.holdfast.cli.status;

import dev.holdfast.cli.audit.JournalVerb;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Troubles;
import dev.holdfast.cli.verb.Wide;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.Paragraph;
import dev.holdfast.view.output.Wording;
import dev.holdfast.view.overview.ClusterLines;
import dev.holdfast.view.overview.ClusterStatus;
import dev.holdfast.view.overview.GuestLines;
import dev.holdfast.view.overview.MaskedHealth;
import dev.holdfast.view.overview.NodeLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.PastOverview;
import dev.holdfast.view.overview.ScrubLines;
import dev.holdfast.view.overview.StatusFields;
import dev.holdfast.view.read.Notice;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What runs where, and why not. */
@Command(
        name = "status",
        description = {
            "Show the health of the cluster, its nodes and its guests.",
            "",
            "At a terminal it shows what is wrong, where guests run, and what a failure would cost. --wide adds:",
            "  LAST BEAT    how long ago another node read this node's newest heartbeat",
            "  REPLICAS     how far each replica lags behind the newest heartbeat of the guest's node",
            "  RPO          the smallest lag in the guest's current run: the data lost if its node fails now",
            "  LAST OUTAGE  how long the guest did not answer, in real time, and what was lost",
            "  POOL         the state of the disk or ZFS pool of the node's volumes, and how much of it is used",
            "  BACKUP       the age of the data in the newest backup, and when a test restore last passed",
            "",
            "A guest on promises runs while its node sends no heartbeats. If the log stands still, the nodes are asked which do.",
            "Ages come from the log. Only those of backups use this host's clock.",
            "For monitoring, use --short. It exits with 0 if all is well, 1 if there is a problem, and 3 if the cluster does not answer.",
        },
        footer = {
            "  ./holdfast status",
            "  ./holdfast status --short    one sentence, for monitoring",
            "  ./holdfast status --at 10m   the state 10 minutes ago",
        })
public final class StatusCommand extends JournalVerb implements TopCommand, RunsOnNode {

    @Option(
            names = "--at",
            paramLabel = "WHEN",
            description = "Show a past state from the journal. WHEN is a duration before now (10m) or a time.")
    private String at;

    @Option(names = "--short", description = "Write one sentence; the exit code is 0 only if all is well.")
    private boolean isShort;

    @Mixin
    private Wide wide;

    @Override
    public boolean mayRunOnNode() {
        return at == null && !journal.isFile();
    }

    @Override
    public Integer call() {
        if (at != null || journal.isFile()) {
            return showPast(at == null ? Instant.MAX : Since.parse("--at", at, Instant.now()));
        }
        ClusterConfig config = config();
        // Once, because opening it looks at every process of this host.
        Optional<LocalCluster> local = config.reach() instanceof Net ? Optional.of(cluster()) : Optional.empty();
        local.ifPresent(this::showTroubles);
        try {
            ClusterStatus status = ClusterStatus.read(config, () -> local.map(this::accessTo).orElseGet(this::access), isShort);
            return show(config.name(), status.overview(), ClusterLines.when(status.overview()), Instant.now(), status.notices());
        } catch (Failure failure) {
            if (failure.exitCode() != ExitCode.NO_ANSWER) {
                throw failure;
            }
            PromisedGuests promised = PromisedGuests.ask(config);
            String message = failure.getMessage() + promised.says().map(says -> ". " + says).orElse("");
            if (isShort) {
                String headline = "NOT WELL: " + message + ".";
                screen().result(headline, Fields.of("name", config.name()).and("well", false).and("headline", headline)
                        .and("onPromises", promised.guests()));
                return ExitCode.NO_ANSWER;
            }
            local.ifPresent(this::showPower);
            throw Failure.noAnswer(message);
        }
    }

    private int showPast(Instant moment) {
        return journal.read(this, source -> {
            PastOverview past = PastOverview.at(
                    moment.equals(Instant.MAX) ? source.past() : source.past(moment), moment);
            screen().progress("As of " + past.at() + ", journal entry " + past.entry());
            Instant then = moment.equals(Instant.MAX) ? past.at() : moment;
            return show(source.cluster(), past.overview(), past.at().toString(), then, List.of());
        });
    }

    private void showTroubles(LocalCluster cluster) {
        if (cluster.isRunning() && !cluster.links().answers()) {
            screen().progress("The links between the nodes are not running, so no node can reach another. "
                    + "Start them with './holdfast up'.");
        }
        Troubles.of(cluster.nodes()).forEach(screen()::progress);
    }

    private void showPower(LocalCluster cluster) {
        if (cluster.isRunning()) {
            screen().progress("On this host: " + cluster.nodes().stream()
                    .map(StatusCommand::power)
                    .collect(Collectors.joining(", ")));
        }
    }

    private static String power(LocalNode node) {
        return node.name() + (node.isOn() ? " on" : " off");
    }

    private int show(String name, Overview overview, String when, Instant now, List<Notice> notices) {
        BackupLines backups = new BackupLines(overview.state(), now);
        if (isShort) {
            ClusterHealth health = MaskedHealth.of(overview);
            screen().result(PlainText.line(backups.after(health.headline())), backups.withSummary(ClusterLines.fields(name, overview)));
            return health.isWell() ? ExitCode.OK : ExitCode.FAILED;
        }
        if (screen().isJson()) {
            screen().line(Json.line(StatusFields.of(name, overview, backups, notices)));
            return ExitCode.OK;
        }
        int width = caller().terminalWidth().getAsInt();
        boolean isWide = wide.isOn(caller(), screen());
        Stream.concat(ClusterLines.text(name, overview, when, isWide).stream(), notices.stream().map(Notice::sentence))
                .flatMap(line -> Paragraph.lines(Wording.here(line), width, 4).stream())
                .forEach(screen()::line);
        screen().line("");
        screen().list(isWide ? NodeLines.listing(overview) : NodeLines.briefListing(overview), overview.nodes());
        screen().line("");
        if (overview.guests().isEmpty()) {
            screen().line(Wording.here("No guests. './holdfast guest add infra/examples/guest.yaml' adds one."));
        } else if (!isWide) {
            screen().list(GuestLines.briefListing(overview), overview.guests());
        } else {
            screen().list(GuestLines.listing(overview), overview.guests());
            screen().line("");
            screen().list(ScrubLines.listing(overview, now), overview.guests());
        }
        if (!backups.guests().isEmpty()) {
            showBackups(backups, width);
        }
        return ExitCode.OK;
    }

    private void showBackups(BackupLines backups, int width) {
        screen().line("");
        screen().list(BackupLines.LISTING, backups.guests());
        screen().line("");
        backups.targets().stream().flatMap(line -> Paragraph.lines(Wording.here(line), width, 4).stream()).forEach(screen()::line);
    }
}
