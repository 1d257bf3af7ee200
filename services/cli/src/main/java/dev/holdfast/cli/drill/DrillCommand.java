package dev.holdfast.cli.drill;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.history.History;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.placement.DrillRule;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.drill.Expected;
import dev.holdfast.operations.drill.MoveDrill;
import dev.holdfast.operations.drill.Outcome;
import dev.holdfast.operations.drill.Stage;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.setup.drill.PullDrill;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.receipt.ReceiptFields;
import dev.holdfast.view.receipt.ReceiptFiles;
import dev.holdfast.view.receipt.ReceiptText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A rehearsal on the live cluster. */
@Command(
        name = "drill",
        description = {
            "Test switchover or failover on the live cluster and save the receipts.",
            "Without --pull, each guest moves to another node and back. This causes two short outages and no data loss.",
            "With --pull, a node loses power (all its processes get SIGKILL), its guests fail over, and the node is "
                    + "powered on again. This works only if all nodes run on one machine.",
            "The 'drill:' key in a guest's specification sets what is allowed: forbidden, switchover (the default) or "
                    + "pull. The cluster refuses the drill unless it is healthy, and records every step in its log. Receipts "
                    + "are saved as HTML and JSON in receipts/ in the cluster's folder.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast drill                        move every guest that allows it, and move it back",
            "  ./holdfast drill shop-db --check        only check whether a drill is allowed now",
            "  ./holdfast drill --pull shop-db --yes   power off the node that runs shop-db",
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the drill passed",
            "1:the drill was refused or failed; the output says why",
            "2:invalid command line; nothing was done",
            "3:no cluster, no answer from the cluster, or no quorum",
        })
public final class DrillCommand extends Verb implements TopCommand {

    private static final String USUAL_WHY = "by hand";
    private static final Duration MOVED_WITHIN = Duration.ofMinutes(1);
    /** Beyond T: for promotion, start and first answer. */
    private static final Duration RECOVERED_WITHIN = Duration.ofMinutes(1);
    private static final String FOLDER = "receipts";

    @Parameters(arity = "0..*", paramLabel = "GUEST", description = "The guests to move. Default: all guests that allow it")
    private List<String> guests = List.of();

    @Option(
            names = "--pull",
            paramLabel = "NODE|GUEST",
            description = "Power off this node, or the node that runs this guest.")
    private String pull;

    @Option(names = "--yes", description = "Confirm --pull. The outage and the data loss are real.")
    private boolean yes;

    @Option(
            names = "--max-rpo",
            paramLabel = "DURATION",
            converter = DurationOption.class,
            description = "Refuse the drill if an affected guest's newest replica is older than this. Default: twice "
                    + "the guest's replication interval, at least 10s")
    private Duration maxLoss;

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            converter = DurationOption.class,
            description = "How long a guest may take to answer again. Default: 1m; with --pull 1m after its node can be fenced")
    private Duration within;

    @Option(names = "--check", description = "Only check whether the drill is allowed now. Change nothing.")
    private boolean check;

    @Mixin
    private Force force;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        if (pull != null && !guests.isEmpty()) {
            throw Failure.badInput("--pull " + pull + ": do not name guests with --pull. The drill affects all guests on that node");
        }
        try (ClusterAccess access = access()) {
            Stage stage = new Stage(access, operator(access), screen()::progress);
            ClusterState state = stage.state();
            if (state.settings() == null) {
                throw Failure.noAnswer("the cluster is still starting and has no settings yet. Try again in a few seconds");
            }
            return pull == null ? move(stage, state) : pull(stage, state);
        }
    }

    private Operator operator(ClusterAccess access) {
        String why = change.why().equals(USUAL_WHY) ? "drill" : "drill: " + change.why();
        return new Operator(access, change.who(), why, change.timeout());
    }

    // ---- an orderly move

    private int move(Stage stage, ClusterState state) {
        List<String> chosen = guests.isEmpty() ? movable(state) : guests;
        List<String> against = new ArrayList<>();
        for (String name : chosen) {
            GuestState guest = known(state, name);
            against.addAll(DrillRule.againstMoving(state, guest, maxLoss));
            stage.say(name + " will move to another node and back: two outages " + Expected.ofMove(stage.access(), name)
                    + ", no data loss");
        }
        if (check) {
            return checked(against);
        }
        Instant begun = Instant.now();
        Outcome outcome = new MoveDrill(stage, maxLoss, within == null ? MOVED_WITHIN : within).run(chosen);
        return file(outcome, state.decisions(), begun, Duration.ZERO);
    }

    private static List<String> movable(ClusterState state) {
        List<String> movable = state.guests().values().stream()
                .filter(guest -> guest.isWanted() && guest.spec().drill() != DrillPolicy.FORBIDDEN)
                .map(GuestState::name)
                .toList();
        if (movable.isEmpty()) {
            throw Failure.failed("no guest to move. A drill needs a guest that is requested to run and does not have 'drill: forbidden'");
        }
        return movable;
    }

    private static GuestState known(ClusterState state, String name) {
        GuestState guest = state.guests().get(name);
        if (guest == null) {
            throw Failure.badInput("no guest '" + name + "'; "
                    + (state.guests().isEmpty() ? "there are none" : "the guests are " + String.join(", ", state.guests().keySet())));
        }
        return guest;
    }

    // ---- a loss of power

    private int pull(Stage stage, ClusterState state) {
        String node = victim(state);
        List<GuestState> hit = DrillRule.on(state, state.node(node));
        Duration fenced = state.settings().timing().silenceUntilFenced();
        stage.say(node + " will lose power and be fenced about " + Span.of(fenced) + " later (profile "
                + state.settings().timing().profile() + ")" + (hit.isEmpty() ? "; no guest runs there" : ""));
        boolean isCut = !hit.isEmpty() && PowerWords.canBeCut(state.settings(), state.node(node));
        if (isCut) {
            stage.say("Power fencing fences it sooner, if a fence device of " + node + " still answers");
        }
        hit.forEach(guest -> stage.say(guest.name() + " will be down for " + (isCut ? "up to " : "")
                + Expected.ofPull(stage.access(), guest.name(), fenced)
                + ". Data written after its newest replica will be lost"));
        Plan plan = Plan.of(new OperatorCommand.DrillNode(node, maxLoss));
        if (check) {
            List<String> against = DrillRule.againstPulling(state, state.node(node), maxLoss);
            return checked(against.isEmpty() ? costs().against(stage.access(), plan, force, change) : against);
        }
        if (!yes) {
            throw Failure.badInput("--pull " + pull + ": nothing was done. Add --yes to power off the node");
        }
        costs().require(stage.access(), plan, force, change);
        Instant begun = Instant.now();
        Outcome outcome = new PullDrill(stage, cluster(), maxLoss, within == null ? fenced.plus(RECOVERED_WITHIN) : within)
                .run(node);
        hit.forEach(guest -> stage.say(guest.name() + " stays on its current node. To move it back, run './holdfast guest "
                + "switchover " + guest.name()
                + " --to " + node + "'"));
        return file(outcome, state.decisions(), begun, maxLoss);
    }

    /** A cluster of machines of their own is refused before anything else. */
    private String victim(ClusterState state) {
        if (!check) {
            cluster();
        }
        if (config().nodes().contains(pull)) {
            return pull;
        }
        if (!state.guests().containsKey(pull)) {
            throw Failure.badInput("--pull " + pull + ": no node or guest has this name. Nodes: "
                    + String.join(", ", config().nodes()) + ". Guests: " + String.join(", ", state.guests().keySet()));
        }
        String home = Stage.home(state.guests().get(pull));
        if (home == null) {
            throw Failure.failed("--pull " + pull + ": the guest does not answer on any node now. Check './holdfast status'");
        }
        return home;
    }

    // ---- what came of it

    private int checked(List<String> against) {
        boolean well = against.isEmpty();
        screen().result(
                well ? "the drill is allowed" : "no drill: " + String.join("; ", against),
                Fields.of("allowed", well).and("against", against));
        return well ? ExitCode.OK : ExitCode.FAILED;
    }

    /** @param mostLost beyond which it is a fault; null for the usual limit, which the log has held against it already */
    private int file(Outcome outcome, long since, Instant begun, Duration mostLost) {
        List<String> faults = new ArrayList<>(outcome.faults());
        List<Receipt> receipts = receipts(outcome.guests(), since, begun);
        for (String guest : outcome.guests()) {
            if (receipts.stream().noneMatch(receipt -> receipt.guest().equals(guest))) {
                faults.add("the journal has no completed outage of " + guest);
            }
        }
        for (Receipt receipt : receipts) {
            Duration lost = receipt.loss().window();
            if (mostLost != null && (lost == null || lost.compareTo(mostLost) > 0)) {
                faults.add(receipt.guest() + " lost " + Span.of(lost) + " of data, more than the limit of " + Span.of(mostLost));
            }
        }
        show(receipts, saved(receipts), faults);
        return faults.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<String> saved(List<Receipt> receipts) {
        Path folder = data().resolve(FOLDER);
        try (JournalSource journal = journal()) {
            History history = journal.history(screen()::progress);
            return receipts.stream().map(receipt -> ReceiptFiles.file(folder, receipt, config().name(), history).toString()).toList();
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }

    private List<Receipt> receipts(List<String> guests, long since, Instant begun) {
        try (JournalSource journal = journal()) {
            return Receipts.of(journal.past(begun)).stream()
                    .filter(receipt -> receipt.number() > since && guests.contains(receipt.guest()))
                    .toList();
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }

    private void show(List<Receipt> receipts, List<String> files, List<String> faults) {
        if (screen().isJson()) {
            screen().result("", Fields.of("passed", faults.isEmpty())
                    .and("faults", faults)
                    .and("receipts", receipts.stream().map(each -> ReceiptFields.of(each, config().name())).toList())
                    .and("files", files));
            return;
        }
        for (int i = 0; i < receipts.size(); i++) {
            ReceiptText.lines(receipts.get(i), config().name(), ZoneId.systemDefault()).forEach(screen()::line);
            screen().line("  saved as " + files.get(i));
            screen().line("");
        }
        screen().line(faults.isEmpty() ? "PASSED: the drill completed as expected" : "FAILED: " + String.join("; ", faults));
    }
}
