package dev.holdfast.operations.plan;

import dev.holdfast.core.decide.balance.Corrections;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.PlanProgress;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.PatientState;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Restarts;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks for planned work and follows it. The cluster does the work, so it goes on without whoever follows it. */
public record PlannedWork(OperationContext context) {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    public Operator.Answer ask(OperatorCommand.PlanRequest request) {
        if (!context.operator().canAsk(request)) {
            throw Failure.failed("the schemas in force are of an older release; run 'holdfast schemas register' first");
        }
        Operator.Answer answer = context.operator().ask(request).orRefused();
        // The state may become readable a moment after the answer.
        Waiting.until(() -> read().answered().contains(answer.id()), context.patience(), BETWEEN_LOOKS);
        return answer;
    }

    /** For work that changes the settings after other steps: a disarmed cluster would leave it half done. */
    public static void requireArmed(ClusterState state) {
        if (state.plans().disarming() != null) {
            throw Failure.failed(state.plans().underWay().text() + ". Nothing was changed");
        }
    }

    /** Returns only when cables may be pulled. */
    public Operator.Answer disarm(Duration duration) {
        Operator.Answer answer = ask(new OperatorCommand.Disarm(duration));
        follow(
                state -> state.settings().disarmed()
                        ? awaited(state).or(() -> mirrored(state))
                        : Optional.of("the cluster is armed"),
                context.patience(),
                "Do NOT pull cables yet");
        return answer.withText("DISARMED for " + DurationText.of(duration)
                + ": guests run on without the network, and none fails over. Run 'arm' when you are done");
    }

    public Operator.Answer arm() {
        Operator.Answer answer = ask(new OperatorCommand.Arm());
        follow(
                state -> Optional.ofNullable(state.plans().disarming())
                        .map(_ -> awaited(state).orElse("waiting for the probes")),
                context.patience(),
                "Arming goes on. Bring a missing node back; if it has no power, run 'fence confirm NODE'");
        return answer.withText("the cluster is armed");
    }

    public Operator.Answer stop(boolean powerOff) {
        Operator.Answer answer = ask(new OperatorCommand.StopCluster(powerOff));
        ClusterState stopped = follow(
                state -> Optional.ofNullable(state.plans().stop()).flatMap(stop -> switch (stop.stage()) {
                    case STOPPING ->
                        Optional.of("stopping: "
                                + names(state, guest -> !guest.runners().isEmpty()));
                    case COPYING -> Optional.of("making last copies");
                    case STOPPED -> Optional.empty();
                }),
                null,
                "");
        if (stopped.plans().stop() == null) {
            throw Failure.failed("the cluster was started again meanwhile; see 'events'");
        }
        return answer.withText(PlanProgress.outcomeOfStop(stopped).text()
                + (powerOff ? ". The hosts go off now" : ". You can switch the hosts off")
                + ". It starts by itself when they have booted" + (powerOff ? "" : ", or with 'cluster start'"));
    }

    /** Follows the one under way, if that is the same work. */
    public Operator.Answer reboot(OperatorCommand.RebootCluster request) {
        ClusterState before = new StateReader(context.access()).state();
        boolean isUnderWay = before.plans().reboot() != null
                && Objects.equals(before.plans().reboot().run(), request.run());
        if (!isUnderWay) {
            Cost.restartWarnings(Restarts.ofReboot(before)).forEach(sentence -> context.say("warning: " + sentence));
        }
        Operator.Answer answer = isUnderWay ? new Operator.Answer("", request.target(), true, "") : ask(request);
        ClusterState after = follow(
                state -> Optional.ofNullable(state.plans().reboot())
                        .filter(reboot -> reboot.trouble() == null)
                        .map(Object::toString),
                null,
                "");
        if (after.plans().reboot() != null) {
            throw Failure.failed(
                    "the rolling reboot has " + after.plans().reboot() + ". 'cluster reboot --cancel' ends it");
        }
        List<String> left = (isUnderWay
                        ? before.plans().reboot().left()
                        : before.settings().nodes())
                .stream()
                        .filter(node -> after.node(node).incarnation().boot() == bootBefore(before, node))
                        .toList();
        if (!left.isEmpty()) {
            throw Failure.failed("the rolling reboot was cancelled before " + String.join(", ", left));
        }
        return answer.withText("all hosts are rebooted");
    }

    /** The node whose turn it is may have booted already. */
    private static long bootBefore(ClusterState state, String node) {
        RollingReboot reboot = state.plans().reboot();
        return reboot != null
                        && reboot.stage() == RollingReboot.Stage.REBOOTING
                        && reboot.node().equals(node)
                ? reboot.boot()
                : state.node(node).incarnation().boot();
    }

    private static Optional<String> awaited(ClusterState state) {
        return Optional.of(PlanProgress.awaited(state))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "waiting for " + String.join(", ", nodes));
    }

    private static Optional<String> mirrored(ClusterState state) {
        return Optional.of(names(state, guest -> Corrections.isUnderWay(guest) || PlanProgress.needsTheNetwork(guest)))
                .filter(names -> !names.isEmpty())
                .map(names -> "waiting for the mirror or the move of " + names + " to end");
    }

    private static String names(ClusterState state, Predicate<GuestState> which) {
        return state.guests().values().stream()
                .filter(which)
                .map(GuestState::name)
                .collect(Collectors.joining(", "));
    }

    /**
     * Says each step, and returns the first state that has none.
     *
     * @param within null for as long as the log answers
     */
    private ClusterState follow(Function<ClusterState, Optional<String>> step, Duration within, String advice) {
        long begun = System.nanoTime();
        String said = null;
        while (true) {
            ClusterState state = read();
            Optional<String> now = step.apply(state);
            if (now.isEmpty()) {
                return state;
            }
            if (within != null && System.nanoTime() - begun > within.toNanos()) {
                throw Failure.failed("after " + DurationText.of(within) + ": " + now.get() + ". " + advice);
            }
            if (!now.get().equals(said)) {
                said = now.get();
                context.say(PlainText.line(said));
            }
            Waiting.pause(BETWEEN_LOOKS);
        }
    }

    /** A node that goes down takes its broker along. */
    private ClusterState read() {
        return new PatientState(context.access(), () -> {}).get();
    }
}
