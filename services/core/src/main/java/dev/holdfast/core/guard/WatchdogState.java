package dev.holdfast.core.guard;

/**
 * What the log knows about the watchdog device of a node.
 *
 * @param verdict result of the last test that had one; null if none had
 * @param trial the test that is under way; null if none is
 * @param ended id of the command whose test ended last; null if none has
 * @param abandoned why that test ended without a verdict; null if it had one
 */
public record WatchdogState(WatchdogVerdict verdict, WatchdogTrial trial, String ended, String abandoned) {

    public static final WatchdogState NONE = new WatchdogState(null, null, null, null);

    public WatchdogState with(WatchdogTrial next) {
        return new WatchdogState(verdict, next, ended, abandoned);
    }
}
