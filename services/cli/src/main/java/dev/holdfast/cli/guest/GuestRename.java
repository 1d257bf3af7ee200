package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.LeftData;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a guest another name. */
@Command(
        name = "rename",
        description = {
            "Give a guest another name.",
            "It keeps its data, addresses, history and backups. A running guest is stopped and started again, after a question.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast guest rename shop-db orders-db --yes")
final class GuestRename extends Verb {

    private static final Duration LOOK = Duration.ofMillis(250);

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "NEW", description = "Its new name.")
    private String to;

    @Option(names = "--yes", description = "Restart a running guest without a question.")
    private boolean yes;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            ClusterState state = GuestAdd.state(access);
            GuestState known = KnownGuest.named(state.guests(), guest);
            requireNothingLeft(state, access);
            if (GuestSpecText.yaml(known.spec()).contains("${guest}")) {
                screen().progress("warning: ${guest} will stand for " + to + ". If it names a file of the guest, write "
                        + guest + " in its place first");
            }
            boolean runs = !known.runners().isEmpty();
            if (runs && !yes) {
                Confirmation.require(guest + " runs. It is stopped, renamed to " + to + ", and started again.", "yes");
            }
            Operator operator = change.operator(access);
            Operator.Answer answer = operator.ask(
                    UUID.randomUUID().toString(), new OperatorCommand.RenameGuest(guest, to, runs || yes), null);
            return Change.show(screen(), answer.accepted() ? finish(answer, known, access, operator) : answer);
        }
    }

    /** Under one name, nobody could tell that data from the guest's own, or delete it alone. */
    private void requireNothingLeft(ClusterState state, ClusterAccess access) {
        boolean isLeft;
        try {
            isLeft = !state.guests().containsKey(to)
                    && LeftData.of(to, state, access, this::journal).isPresent();
        } catch (Failure tooLongAgo) {
            isLeft = false;
        }
        if (isLeft) {
            throw Failure.failed(
                    "a removed guest " + to + " has left data on the nodes. Delete it with './holdfast guest remove "
                            + to + " --delete-data', or choose another name");
        }
    }

    /** The cluster needs none of this: it only brings {@code guest.specs} up to date for its other readers. */
    private Operator.Answer finish(Operator.Answer answer, GuestState known, ClusterAccess access, Operator operator) {
        StateReader reader = new StateReader(access);
        Supplier<ClusterState> state = () -> reader.read().orElseThrow().state();
        Supplier<Optional<GuestState>> renamed = () -> Optional.ofNullable(
                        state.get().guests().get(to))
                .filter(now -> now.spec().storageName().equals(known.spec().storageName()));
        if (!Waiting.until(
                () -> renamed.get().isPresent(), known.spec().stopGrace().plus(change.timeout()), LOOK)) {
            throw Failure.noAnswer(
                    guest + " has not stopped yet. The cluster renames it when it has. See './holdfast status'");
        }
        renamed.get()
                .filter(now -> !now.removing())
                .ifPresent(now -> operator.declare(now.spec().requested(now.requested())));
        if (!state.get().guests().containsKey(guest)) {
            operator.withdraw(guest);
        }
        return new Operator.Answer(
                answer.id(),
                answer.target(),
                true,
                guest + " is renamed to " + to + (known.isWanted() ? ", and starts again" : "")
                        + "; its data stays in volumes/" + known.spec().storageName());
    }
}
