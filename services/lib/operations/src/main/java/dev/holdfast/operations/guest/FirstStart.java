package dev.holdfast.operations.guest;

import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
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

    private final OperationContext context;
    private final TargetNode node;

    private String toldReason;

    public FirstStart(OperationContext context, TargetNode node) {
        this.context = context;
        this.node = node;
    }

    /**
     * Whether an earlier import has declared it and was cut after that.
     *
     * @throws Failure if there is another guest of that name, no room for one more, or its node is off
     */
    public boolean isDeclared(String guest) {
        ClusterState state = states().state();
        if (!state.node(node.name()).isLive()) {
            throw Failure.failed("the guest must start on node %s, which is not running. Start it, or choose another with --node"
                    .formatted(node.name()));
        }
        if (!state.guests().containsKey(guest)) {
            requireFound(state, guest, guest);
            RemovedGuest.find(context, guest, state)
                    .ifPresent(removed -> removed.warnings("the new data").forEach(warning -> context.say("warning: " + warning)));
        }
        return isDeclared(guest, state.guests());
    }

    /** @throws Failure if a new guest would begin empty although data waits for it under that storage name */
    public static void requireFound(ClusterState state, String guest, String storageName) {
        StorageNames.whyNotFound(state, guest, storageName).ifPresent(why -> {
            throw Failure.failed(why);
        });
    }

    boolean isDeclared(String guest, Map<String, GuestState> guests) {
        GuestState known = guests.get(guest);
        if (known == null) {
            GuestDeclaration.requireRoom(guests.size());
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
        return run(wanted, false, true);
    }

    /** The same for a file of a person's own: if it allows only this node, that stays so. */
    public String runAsWritten(GuestSpec wanted) {
        return run(wanted, false, false);
    }

    /** The same for a copy of a guest that has run: its processor stays as it was written. */
    public String runCopy(GuestSpec wanted) {
        return run(wanted, true, true);
    }

    private String run(GuestSpec wanted, boolean isCopy, boolean opensTie) {
        ClusterState state = states().stateOrEmpty();
        requireFound(state, wanted.name(), wanted.storageName());
        Map<String, GuestState> guests = state.guests();
        GuestState known = guests.get(wanted.name());
        GuestSpec fixed = FixedHardware.of(
                context, new GuestAddresses(context.config().reach(), guests.values()).addressed(wanted),
                known == null ? null : known.spec(), state);
        GuestSpec addressed = isCopy && wanted.machine() != null ? ProcessorChoice.withCpu(fixed, wanted.machine().cpu()) : fixed;
        GuestSpec tied = tiedTo(node.name(), addressed);
        (known == null ? context.operator().add(tied, null, false) : context.operator().declare(tied)).orFailed();
        if (wanted.requestedState() != RequestedState.STARTED) {
            return "%s is added, but its file says not to start it. After it has run on %s, allow other nodes with: %s"
                    .formatted(wanted.name(), node.name(), opening(wanted.name()));
        }
        awaitStarted(wanted.name());
        GuestSpec opened = opensTie && isTied(wanted) ? new SpecEdit(addressed).set("nodes.allowed=").done() : addressed;
        context.operator().change(tied, opened).orFailed();
        return "%s runs on %s. Other nodes can take over once they have a replica. Check with './holdfast replicas'."
                .formatted(wanted.name(), node.name());
    }

    /** The guest as it is declared until its first start. */
    public static GuestSpec tiedTo(String node, GuestSpec spec) {
        return new SpecEdit(spec).set("nodes.preferred=").set("nodes.allowed=[" + node + "]").done();
    }

    private void awaitStarted(String guest) {
        context.say(guest + " starts on " + node.name());
        boolean started = Waiting.until(() -> hasStarted(states().stateOrEmpty().guests().get(guest)), START_WITHIN, LOOK);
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
            context.say(guest.name() + " is waiting: " + reason);
            toldReason = reason;
        }
        return guest.lastWriter() != null && guest.lastWriter().confirmed();
    }

    private static String opening(String guest) {
        return "./holdfast guest set " + guest + " nodes.allowed=";
    }

    private StateReader states() {
        return new StateReader(context.access());
    }
}
