package dev.holdfast.operations.apply;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.WantedGuest;
import dev.holdfast.operations.imports.CloudImageSource;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import org.jspecify.annotations.Nullable;

/** Carries out the steps of a plan. Each one looks at the cluster again, so it keeps what somebody has done since the plan was made. */
public record ApplyRun(OperationContext context) {
    /**
     * Returns what the cluster has answered.
     *
     * @throws Failure if it is refused
     */
    public String carryOut(ApplyPlan.Step step) {
        GuestFile file = step.file();
        if (step.imageNode() != null && file.image() != null) {
            return firstStart(step, file.image(), step.imageNode());
        }
        present(step);
        return new GuestDeclaration(context)
                .match(file.wanted())
                .map(result -> result.answer().orFailed().text())
                .orElse(file.guest() + " matches its file");
    }

    /** The guest as it is now; null if the step adds it. */
    private @Nullable GuestState present(ApplyPlan.Step step) {
        String guest = step.file().guest();
        GuestState known = new StateReader(context.access()).state().guests().get(guest);
        if ((known == null) != (step.action() == ApplyPlan.Action.ADD)) {
            throw Failure.failed(
                    "somebody has " + (known == null ? "removed or renamed " : "added ") + guest + " meanwhile");
        }
        if (known != null && step.imageNode() != null && !ApplyPlanner.awaitsImage(known)) {
            throw Failure.failed(guest + " has started meanwhile");
        }
        return known;
    }

    private String firstStart(ApplyPlan.Step step, CloudImageSource image, TargetNode node) {
        WantedGuest wanted = step.file().wanted();
        String guest = wanted.spec().name();
        present(step);
        if (!CloudImageSource.hasVolume(node, guest)) {
            image.bring(wanted.spec(), node, context.progress());
        }
        // Again, because the copy can take minutes.
        GuestSpec spec = wanted.specFor(present(step));
        String result = new FirstStart(context, node).runAsWritten(spec);
        if (spec.requestedState() != RequestedState.STARTED) {
            return "Added " + guest + ". Only node " + node.name()
                    + " may run it. After its first start, apply the folder again to allow the other nodes";
        }
        node.forgetElsewhere(context.data(), guest);
        return result;
    }
}
