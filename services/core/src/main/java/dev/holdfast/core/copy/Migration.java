package dev.holdfast.core.copy;

import dev.holdfast.core.node.Runner;

/**
 * The move of a running machine. In COPYING and SWITCHED, the live volumes of both nodes have every acknowledged write.
 *
 * <pre>
 * PREPARING --the source has prepared the target--> COPYING --the target runs--> SWITCHED --its mirror is in sync or lost--> ENDED
 * PREPARING --anything fails--> ENDED;  COPYING --the source gives up--> ENDED;  any --nothing can run it--> ENDED
 * </pre>
 *
 * @param failure why it is to be given up, or was; null if it is not
 * @param doubted whether the log may lack a later stage (R10): then either volume may hold writes of its own
 */
public record Migration(Runner source, Runner target, Stage stage, String failure, boolean doubted) {
    /** Where it stands. */
    public enum Stage {
        PREPARING,
        COPYING,
        SWITCHED,
        ENDED
    }

    public static Migration preparing(Runner source, Runner target) {
        return new Migration(source, target, Stage.PREPARING, null, false);
    }

    public Migration at(Stage next, String why) {
        return new Migration(source, target, next, why, doubted);
    }

    public Migration inDoubt() {
        return new Migration(source, target, stage, failure, true);
    }

    /** Whether the log does not know of a handover yet, and expects one. */
    public boolean isBeforeSwitch() {
        return stage == Stage.PREPARING || stage == Stage.COPYING;
    }

    public Runner otherThan(String node) {
        return source.node().equals(node) ? target : source;
    }

    @Override
    public String toString() {
        return "live migration from " + source.node() + " to " + target.node()
                + switch (stage) {
                    case PREPARING -> ": copying disks";
                    case COPYING -> failure == null ? ": copying memory" : " is being given up: " + failure;
                    case SWITCHED -> ": switched over";
                    case ENDED -> failure == null ? " is complete" : " is given up: " + failure;
                };
    }
}
