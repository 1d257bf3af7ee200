package dev.holdfast.cli.verb;

import dev.holdfast.operations.request.CostEstimate;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Says what a command will cost before it acts, and refuses one that would end guests unasked. */
public final class CostCheck {

    private final Supplier<Screen> screen;
    private Cost cost;

    CostCheck(Supplier<Screen> screen) {
        this.screen = screen;
    }

    /** What the command's result gains in JSON; nothing while no cost is known. */
    Map<String, Object> fields() {
        return cost == null ? Map.of() : cost.fields().map();
    }

    /** What was found last; {@link Cost#NONE} if nothing was. */
    public Cost found() {
        return cost == null ? Cost.NONE : cost;
    }

    /** As {@link #require(ClusterAccess, Plan, String, Duration)}, for a command with {@code --force}. */
    public void require(ClusterAccess access, Plan plan, Force force, Change change) {
        require(access, force.applyTo(plan), "--force", change.timeout());
    }

    /**
     * Prints the cost. A request that the cluster refuses by itself is let through, so that its answer is on the log.
     *
     * @param flag the option that does it anyway
     * @param patience how long to wait for a voter that is silent or catching up
     * @throws Failure if the act would end guests that it does not mean to, or if that cannot be told
     */
    public void require(ClusterAccess access, Plan plan, String flag, Duration patience) {
        if (!plan.mayBeRefused()) {
            warn(access, plan);
            return;
        }
        cost = settled(access, plan, patience);
        refuse(flag);
        print();
    }

    /** The same without the warnings, for a second look just before the act: another command may have come between. */
    public void requireStill(ClusterAccess access, Plan plan, String flag, Duration patience) {
        Cost now = plan.mayBeRefused() ? settled(access, plan, patience) : Cost.NONE;
        if (now.isRefused()) {
            cost = now;
            refuse(flag);
        }
    }

    private void refuse(String flag) {
        if (cost.isRefused() && !cost.isRefusedByCluster()) {
            String answer = String.join(" ", cost.losses()) + " To do it anyway, add " + flag;
            if (screen.get().isJson()) {
                screen.get().result(answer, Fields.of("accepted", false).and("answer", answer));
            }
            throw Failure.failed("refused: " + answer);
        }
    }

    /** Why {@link #require} would refuse; empty if it would not. */
    public List<String> against(ClusterAccess access, Plan plan, Force force, Change change) {
        cost = settled(access, force.applyTo(plan), change.timeout());
        return cost.isRefused() ? cost.losses() : List.of();
    }

    /** Prints the cost if the log answers soon. Never fails. */
    public void warn(ClusterAccess access, Plan plan) {
        show(CostEstimate.quick(access, plan));
    }

    /** The same, for a command that does not need the log. */
    public void warn(Supplier<ClusterAccess> way, Plan plan) {
        show(CostEstimate.quick(way, plan));
    }

    private Cost settled(ClusterAccess access, Plan plan, Duration patience) {
        return CostEstimate.settled(access, plan, patience, screen.get()::progress);
    }

    private void show(Optional<Cost> found) {
        if (found.isPresent()) {
            cost = found.get();
            print();
        } else if (!Thread.currentThread().isInterrupted()) {
            screen.get().progress("warning: The log does not answer, so the cost for guests is not known.");
        }
    }

    private void print() {
        cost.warnings().forEach(sentence -> screen.get().progress("warning: " + sentence));
    }
}
