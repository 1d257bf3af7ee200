package dev.holdfast.core.fence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The runs of an agent that switch one level, one after the other (F6 to F8). The first that does not give the
 * expected answer ends the level.
 *
 * @param todo the runs that are still to be made
 * @param failure why the level gives no proof; null while it may
 */
public record LevelSteps(List<Run> todo, String failure) {

    /** The next level starts when the one before has failed, or has had so long. That one goes on. */
    public static final Duration HEAD_START = Duration.ofSeconds(1);

    /** The one outlet of a device that has none. */
    public static final String NO_OUTLET = "";

    /** What an agent is asked to do. Never reboot. */
    public enum Action {
        STATUS,
        OFF,
        ON
    }

    /**
     * One run of the agent.
     *
     * @param outlet the outlet, or {@link #NO_OUTLET}
     * @param expected the answer with which the level goes on
     */
    public record Run(Action action, String outlet, Power expected) {}

    public LevelSteps {
        todo = List.copyOf(todo);
    }

    /**
     * Cuts the power: all outlets off, then all read as off.
     *
     * @param readOn the outlets that were read as on since the suspicion. The others are read first, unless the agent
     *     can tell "off" from an answer that it does not know
     */
    public static LevelSteps cut(FenceLevel level, Set<String> readOn) {
        List<Run> runs = new ArrayList<>();
        if (!AgentFamily.tellsOff(level.agent())) {
            runs.addAll(each(level, Action.STATUS, Power.ON));
            runs.removeIf(run -> readOn.contains(run.outlet()));
        }
        runs.addAll(each(level, Action.OFF, Power.OFF));
        runs.addAll(each(level, Action.STATUS, Power.OFF));
        return new LevelSteps(runs, null);
    }

    /** The outlets that each get a run of their own; never empty. */
    public static List<String> outlets(FenceLevel level) {
        return level.outlets().isEmpty() ? List.of(NO_OUTLET) : level.outlets();
    }

    /** No agent runs any more so long after a node read an order to cut by these levels. */
    public static Duration longest(List<FenceLevel> levels) {
        Duration longest = Duration.ZERO;
        for (int i = 0; i < levels.size(); i++) {
            FenceLevel level = levels.get(i);
            Duration end = HEAD_START
                    .multipliedBy(i)
                    .plus(level.timeout().multipliedBy(cut(level, Set.of()).todo.size()));
            longest = end.compareTo(longest) > 0 ? end : longest;
        }
        return longest;
    }

    private static List<Run> each(FenceLevel level, Action action, Power expected) {
        return outlets(level).stream()
                .map(outlet -> new Run(action, outlet, expected))
                .toList();
    }

    public boolean isProven() {
        return failure == null && todo.isEmpty();
    }

    /** Proven or failed. */
    public boolean isOver() {
        return todo.isEmpty();
    }

    /** The run to make now, unless it is over. */
    public Run next() {
        return todo.getFirst();
    }

    /**
     * The steps after {@link #next} has ended.
     *
     * @param answer what status read, or what the agent says it switched to; UNKNOWN if it failed or was killed
     * @param detail what went wrong, if the answer is UNKNOWN
     */
    public LevelSteps after(Power answer, String detail) {
        Run run = next();
        if (answer == run.expected()) {
            return new LevelSteps(todo.subList(1, todo.size()), null);
        }
        String why = switch (answer) {
            case UNKNOWN -> detail;
            case ON -> "still on after it was switched off";
            case OFF -> "read as off before it was switched; this agent says that of an unknown outlet too";
        };
        return new LevelSteps(List.of(), run.outlet().isEmpty() ? why : "outlet " + run.outlet() + ": " + why);
    }
}
