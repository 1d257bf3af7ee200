package dev.holdfast.cli.verb;

import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.CostReader;
import dev.holdfast.view.cost.Costs;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Says what a command will cost before it acts, and refuses one that would end guests unasked. */
public final class CostCheck {

    /** A command that cannot be refused waits no longer for its cost: the log may be gone. */
    private static final Duration GLANCE = Duration.ofSeconds(10);

    /** The same for a command that works without the log, and is often given because that hangs. */
    private static final Duration SHORT_GLANCE = Duration.ofSeconds(5);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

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

    /** The cost once no node is in doubt any more, or patience is over. */
    private Cost settled(ClusterAccess access, Plan plan, Duration patience) {
        CostReader reader = new CostReader(access);
        long begun = System.nanoTime();
        for (int look = 0; ; look++) {
            boolean isLast = System.nanoTime() - begun > patience.toNanos();
            try {
                CostFacts facts = reader.read(plan);
                Cost found = Costs.of(facts, plan);
                boolean mayPass =
                        found.isRefused() && !found.isRefusedByCluster() && facts.hasDoubtsBeside(plan.nodes());
                if (isLast || !mayPass) {
                    return found;
                }
            } catch (Failure failure) {
                if (look == 0 || isLast || failure.exitCode() != ExitCode.NO_ANSWER) {
                    throw failure;
                }
            }
            if (look == 0) {
                screen.get().progress("waiting for the other nodes to send heartbeats and catch up with the log ...");
            }
            Waiting.pause(BETWEEN_LOOKS);
        }
    }

    /** Prints the cost if the log answers soon. Never fails. */
    public void warn(ClusterAccess access, Plan plan) {
        glance(() -> Costs.of(new CostReader(access).read(plan), plan), GLANCE);
    }

    /** The same, for a command that does not need the log. */
    public void warn(Supplier<ClusterAccess> way, Plan plan) {
        glance(
                () -> {
                    try (ClusterAccess access = way.get()) {
                        return Costs.of(new CostReader(access).read(plan), plan);
                    }
                },
                SHORT_GLANCE);
    }

    private void glance(Supplier<Cost> work, Duration within) {
        FutureTask<Cost> task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().name("cost").start(task);
        try {
            cost = task.get(within.toMillis(), TimeUnit.MILLISECONDS);
            print();
        } catch (ExecutionException | TimeoutException unknown) {
            task.cancel(true);
            screen.get().progress("warning: The log does not answer, so the cost for guests is not known.");
        } catch (InterruptedException ending) {
            task.cancel(true);
            Thread.currentThread().interrupt();
        }
    }

    private void print() {
        cost.warnings().forEach(sentence -> screen.get().progress("warning: " + sentence));
    }
}
