package dev.holdfast.operations.apply;

import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What it takes to make the guests match a folder.
 *
 * @param steps one for each file, in the order in which they are carried out
 * @param withoutFile guests that the folder does not name; they stay as they are
 */
public record ApplyPlan(List<Step> steps, List<String> withoutFile) {
    private static final int PROBLEMS_SHOWN = 100;

    /** What happens to one guest. */
    public enum Action {
        ADD,
        CHANGE,
        NONE
    }

    /**
     * One guest.
     *
     * @param changes in words, without passwords
     * @param atNextStart the keys that a running guest takes on only when it starts again
     * @param imageNode the node that gets its cloud image and its first start; null if it needs none
     */
    public record Step(
            GuestFile file,
            Action action,
            List<String> changes,
            List<String> atNextStart,
            @Nullable TargetNode imageNode) {}

    /** The steps that change something. */
    public List<Step> due() {
        return steps.stream().filter(step -> step.action() != Action.NONE).toList();
    }

    /** @param problems each names its file */
    static void refuseIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw Failure.badInput("nothing was changed, because of these problems:\n  "
                    + problems.stream().limit(PROBLEMS_SHOWN).collect(Collectors.joining("\n  "))
                    + (problems.size() > PROBLEMS_SHOWN
                            ? "\n  and " + (problems.size() - PROBLEMS_SHOWN) + " more"
                            : ""));
        }
    }
}
