package dev.holdfast.operations.request;

import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.CostReader;
import dev.holdfast.view.cost.Costs;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds what a request would cost guests, before it is made. */
public final class CostEstimate {

    /** A command that cannot be refused waits no longer for its cost: the log may be gone. */
    private static final Duration GLANCE = Duration.ofSeconds(10);

    /** The same for a command that works without the log, and is often given because that hangs. */
    private static final Duration SHORT_GLANCE = Duration.ofSeconds(5);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private CostEstimate() {}

    /** The cost once no node is in doubt any more, or patience is over. */
    public static Cost settled(ClusterAccess access, Plan plan, Duration patience, Consumer<String> progress) {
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
                progress.accept("waiting for the other nodes to send heartbeats and catch up with the log ...");
            }
            Waiting.pause(BETWEEN_LOOKS);
        }
    }

    /** Empty unless the log answers soon. Never fails. */
    public static Optional<Cost> quick(ClusterAccess access, Plan plan) {
        return within(GLANCE, () -> Costs.of(new CostReader(access).read(plan), plan));
    }

    /** The same, for a command that does not need the log. */
    public static Optional<Cost> quick(Supplier<ClusterAccess> way, Plan plan) {
        return within(SHORT_GLANCE, () -> {
            try (ClusterAccess access = way.get()) {
                return Costs.of(new CostReader(access).read(plan), plan);
            }
        });
    }

    private static Optional<Cost> within(Duration limit, Callable<Cost> work) {
        FutureTask<Cost> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("cost").start(task);
        try {
            return Optional.of(task.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException unknown) {
            return Optional.empty();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            task.cancel(true);
        }
    }
}
