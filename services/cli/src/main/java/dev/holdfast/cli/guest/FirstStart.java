package dev.holdfast.cli.guest;

import dev.holdfast.cluster.config.Reach;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.event.PlainReason;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.GuestAddresses;
import dev.holdfast.operations.guest.SpecEdit;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Has a guest start for the first time where its data is. It is declared for that node alone: anywhere else it would begin without
 * any. Once it has run there, the log knows whose data is the newest, and the other nodes may be allowed as well.
 */
public final class FirstStart {

    private static final Duration START_WITHIN = Duration.ofMinutes(5);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final ClusterAccess access;
    private final Operator operator;
    private final Reach reach;
    private final TargetNode node;
    private final Screen screen;

    private String toldReason;

    public FirstStart(ClusterAccess access, Operator operator, Reach reach, TargetNode node, Screen screen) {
        this.access = access;
        this.operator = operator;
        this.reach = reach;
        this.node = node;
        this.screen = screen;
    }

    /**
     * Whether an earlier import has declared it and was cut after that.
     *
     * @throws Failure if there is another guest of that name, no room for one more, or its node is off
     */
    boolean isDeclared(String guest) {
        ClusterState state = new StateReader(access).read().map(PresentState::state)
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decision yet. Try again in a moment"));
        if (!state.node(node.name()).isLive()) {
            throw Failure.failed("the guest must start on node %s, which is not running. Start it, or choose another with --node"
                    .formatted(node.name()));
        }
        if (!state.guests().containsKey(guest)) {
            requireFound(state, guest, guest);
        }
        return isDeclared(guest, state.guests());
    }

    /** @throws Failure if a new guest would begin empty although data waits for it under that storage name */
    static void requireFound(ClusterState state, String guest, String storageName) {
        StorageNames.whyNotFound(state, guest, storageName).ifPresent(why -> {
            throw Failure.failed(why);
        });
    }

    boolean isDeclared(String guest, Map<String, GuestState> guests) {
        GuestState known = guests.get(guest);
        if (known == null) {
            GuestAdd.requireRoom(guests.size());
        }
        if (known != null && !isTied(known.spec())) {
            throw Failure.failed("guest " + guest + " already exists. Choose another name with --name");
        }
        return known != null;
    }

    private boolean isTied(GuestSpec spec) {
        return spec.nodes().allowed().equals(List.of(node.name()));
    }

    /**
     * Declares it, waits until it runs, and lets the other nodes take it.
     *
     * @param wanted the guest as its file says; tied to the node alone, it is meant for all
     * @return what holds now
     * @throws Failure if it does not start; it stays declared, and says how to go on
     */
    public String run(GuestSpec wanted) {
        ClusterState state = GuestAdd.state(access);
        requireFound(state, wanted.name(), wanted.storageName());
        Map<String, GuestState> guests = state.guests();
        GuestSpec addressed = new GuestAddresses(reach, guests.values()).addressed(wanted);
        declare(new SpecEdit(addressed).set("nodes.preferred=").set("nodes.allowed=[" + node.name() + "]").done());
        if (wanted.requestedState() != RequestedState.STARTED) {
            return "%s is added, but its file says not to start it. After it has run on %s, allow other nodes with: %s"
                    .formatted(wanted.name(), node.name(), opening(wanted.name()));
        }
        awaitStarted(wanted.name());
        declare(isTied(wanted) ? new SpecEdit(addressed).set("nodes.allowed=").done() : addressed);
        return "%s runs on %s. Other nodes can take over once they have a replica. Check with './holdfast replicas'."
                .formatted(wanted.name(), node.name());
    }

    private void declare(GuestSpec spec) {
        Operator.Answer answer = operator.declare(spec);
        if (!answer.accepted()) {
            throw Failure.failed("refused: " + answer.text());
        }
    }

    private void awaitStarted(String guest) {
        screen.progress(guest + " starts on " + node.name());
        boolean started = Waiting.until(() -> hasStarted(guests().get(guest)), START_WITHIN, LOOK);
        if (!started) {
            throw Failure.failed("%s has not started within %d minutes. Until it does, only node %s may run it. See './holdfast status'."
                    .formatted(guest, START_WITHIN.toMinutes(), node.name()) + " Run the same command again, or once it runs: "
                    + opening(guest));
        }
    }

    private boolean hasStarted(GuestState guest) {
        if (guest == null) {
            return false;
        }
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            throw Failure.failed("%s does not start on %s: %s. Fix the cause, run './holdfast guest clear %s', then repeat this command"
                    .formatted(guest.name(), node.name(), errored.reason(), guest.name()));
        }
        String reason = guest.waiting() == null ? null : PlainReason.of(guest.waiting().reason()) + " " + guest.waiting().refused();
        if (reason != null && !Objects.equals(reason, toldReason)) {
            screen.progress(guest.name() + " is waiting: " + reason);
            toldReason = reason;
        }
        return guest.lastWriter() != null && guest.lastWriter().confirmed();
    }

    private static String opening(String guest) {
        return "./holdfast guest set " + guest + " nodes.allowed=";
    }

    private Map<String, GuestState> guests() {
        return new StateReader(access).read().map(present -> present.state().guests()).orElse(Map.of());
    }
}
