package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Brings guests back one after the other. All are planned first, and one that fails does not hold up the others. */
public final class DisasterRestores {

    private final DisasterRestore comeback;
    private final Results results;
    private final Chooser chooser;
    private final Consumer<List<String>> question;
    private final List<String> failed = new ArrayList<>();

    /** Hears of each guest as soon as its restore has ended. */
    public interface Results {
        void restored(RestoreResult result);

        /** The cluster has it already. */
        void exists(String guest);

        void failed(String guest, String reason);
    }

    /** Finds a guest's backup. */
    @FunctionalInterface
    public interface Chooser {
        Chosen choose(String guest, Choice.Wish wish) throws BackupException, InterruptedException;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws BackupException, IOException, InterruptedException;
    }

    /** The question gets the names of the old clusters, and throws unless they are gone. */
    public DisasterRestores(
            DisasterRestore comeback, Results results, Chooser chooser, Consumer<List<String>> question) {
        this.comeback = comeback;
        this.results = results;
        this.chooser = chooser;
        this.question = question;
    }

    /** One that the cluster has already is refused. */
    public void one(String guest, Choice.Wish wish, boolean check)
            throws BackupException, IOException, InterruptedException {
        Choice.Wish taken = comeback.wishFor(guest, wish)
                .orElseThrow(() -> Failure.badInput("guest " + guest
                        + " exists. Restore beside it with --as NAME, or in its place with --replace --why TEXT"));
        DisasterRestore.Plan plan = comeback.plan(chooser.choose(guest, taken));
        confirm(List.of(plan), check);
        carryOut(plan, check);
    }

    /** By their repositories. Those that the cluster has already are left alone. Returns those that failed. */
    public List<String> all(List<String> guests, Choice.Wish wish, boolean check) throws InterruptedException {
        List<DisasterRestore.Plan> plans = new ArrayList<>();
        for (String guest : guests) {
            attempt(guest, () -> {
                Optional<Choice.Wish> taken = comeback.wishForRepository(guest, wish);
                if (taken.isPresent()) {
                    plans.add(comeback.plan(chooser.choose(guest, taken.get())));
                } else {
                    results.exists(guest);
                }
            });
        }
        confirm(plans, check);
        while (!plans.isEmpty()) {
            // In their start order: each has to run before the next is restored.
            DisasterRestore.Plan plan = plans.stream()
                    .filter(each -> plans.stream()
                            .noneMatch(other -> each.spec()
                                    .predecessors()
                                    .contains(other.spec().name())))
                    .findFirst()
                    .orElse(plans.getFirst());
            plans.remove(plan);
            attempt(plan.spec().name(), () -> carryOut(plan, check));
        }
        return failed;
    }

    private void confirm(List<DisasterRestore.Plan> plans, boolean check) {
        List<String> clusters = comeback.requireOldClustersSilent(plans);
        if (!clusters.isEmpty() && !check) {
            question.accept(clusters);
        }
    }

    private void carryOut(DisasterRestore.Plan plan, boolean check)
            throws BackupException, IOException, InterruptedException {
        results.restored(check ? comeback.planned(plan) : comeback.run(plan));
    }

    private void attempt(String guest, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (BackupException | Failure refused) {
            fail(guest, refused.getMessage());
        } catch (IOException unwritable) {
            fail(guest, Reason.of(unwritable));
        }
    }

    private void fail(String guest, String reason) {
        failed.add(guest);
        results.failed(guest, reason);
    }
}
