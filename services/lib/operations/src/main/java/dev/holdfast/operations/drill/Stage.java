package dev.holdfast.operations.drill;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The live cluster of a drill: asked, looked at and waited for. Everything asked is a record on its log. */
public final class Stage {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final ClusterAccess access;
    private final Operator operator;
    private final Consumer<String> progress;

    public Stage(OperationContext context) {
        this.access = context.access();
        this.operator = context.operator();
        this.progress = context.progress();
    }

    public ClusterAccess access() {
        return access;
    }

    public void say(String line) {
        progress.accept(line);
    }

    /**
     * Asks, and says what the answer is.
     *
     * @throws Failure if it is refused
     */
    public void ask(OperatorCommand.Request request) {
        say(operator.ask(request).orFailed().text());
    }

    /** Asks for what is as well if it is refused. */
    public void wish(OperatorCommand.Request request) {
        Operator.Answer answer = operator.ask(request);
        say((answer.accepted() ? "" : "refused: ") + answer.text());
    }

    /**
     * What the log says now.
     *
     * @throws Failure if it does not answer
     */
    public ClusterState state() {
        return look().orElseThrow(() -> Failure.noAnswer("the cluster has made no decisions yet"));
    }

    private Optional<ClusterState> look() {
        return new StateReader(access).read().map(PresentState::state);
    }

    /** Waits until the state is so. While the log moves to other brokers nothing is known, and it is looked at again. */
    public boolean await(Predicate<ClusterState> wanted, Duration within) {
        return Waiting.until(() -> {
            try {
                return look().filter(wanted).isPresent();
            } catch (Failure failure) {
                if (failure.exitCode() == ExitCode.NO_ANSWER) {
                    return false;
                }
                throw failure;
            }
        }, within, BETWEEN_LOOKS);
    }

    /** The node on which a guest answers and stays; null if there is none. */
    public static String home(GuestState guest) {
        return guest != null && guest.move() == null
                        && guest.phase() instanceof GuestPhase.Running running && running.answering()
                ? running.runner().node()
                : null;
    }

    /** Whether that node holds a copy of the guest's present run, and no volume that was superseded. */
    public static boolean isTarget(GuestState guest, String node) {
        return guest.phase() instanceof GuestPhase.Running running
                && !guest.liveCopies().contains(node)
                && guest.replicas().containsKey(node)
                && guest.replicas().get(node).epoch() == running.runner().epoch();
    }
}
