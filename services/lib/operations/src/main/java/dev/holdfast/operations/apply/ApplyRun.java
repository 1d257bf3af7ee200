package dev.holdfast.operations.apply;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.imports.CloudImageSource;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.util.Optional;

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
            Optional<String> waits = firstStart(file, file.image(), step.imageNode());
            if (waits.isPresent()) {
                return waits.get();
            }
        }
        return new GuestDeclaration(context)
                .match(file.wanted())
                .map(result -> result.answer().orFailed().text())
                .orElse(file.guest() + " matches its file");
    }

    /** Empty once it has run. Otherwise its file says not to start it, and it stays bound to that node. */
    private Optional<String> firstStart(GuestFile file, CloudImageSource image, TargetNode node) {
        GuestState known = new StateReader(context.access()).state().guests().get(file.guest());
        if (known != null && !ApplyPlanner.awaitsImage(known)) {
            return Optional.empty();
        }
        GuestSpec spec = file.wanted().specFor(known);
        FirstStart start = new FirstStart(context, node);
        if (!start.isDeclared(file.guest())) {
            image.bring(spec, node, context.progress());
        }
        start.run(spec);
        if (spec.requestedState() != RequestedState.STARTED) {
            return Optional.of(file.guest() + " is declared, and only node " + node.name()
                    + " may run it. After its first start, apply the folder again to allow the other nodes");
        }
        node.forgetElsewhere(context.data(), file.guest());
        return Optional.empty();
    }
}
