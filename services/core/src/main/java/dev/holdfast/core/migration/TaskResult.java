package dev.holdfast.core.migration;

/**
 * What has come of the actions with which a state was entered.
 *
 * @param failure null unless they have failed
 * @param isImpossible whether another try would fail alike
 */
public record TaskResult(boolean isDone, String failure, boolean isImpossible) {
    public static final TaskResult PENDING = new TaskResult(false, null, false);
    public static final TaskResult DONE = new TaskResult(true, null, false);

    public static TaskResult failed(String why) {
        return new TaskResult(false, why, false);
    }

    public static TaskResult impossible(String why) {
        return new TaskResult(false, why, true);
    }
}
