package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.safety.CutRule.Verdict;
import dev.holdfast.fencing.agent.AgentAnswer;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The agents of one order at work, a thread for each level. None runs any more when a method returns. */
final class Switching {

    /** How soon running agents are killed when the order no longer stands. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final FenceDevices devices;
    private final List<FenceLevel> levels;
    private final Supplier<Verdict> verdict;
    private final long deadline;
    private final List<Thread> threads = new ArrayList<>();
    private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();

    /**
     * What a level or the whole order came to.
     *
     * @param level the level that it is about; empty if it is about all
     */
    record Outcome(boolean done, String level, String detail) {}

    /** The work for one level. */
    private interface Work {

        /** Why it failed; null if it is done. */
        String failure(FenceLevel level) throws InterruptedException;
    }

    /** @param verdict whether the order still stands (F3) */
    Switching(FenceDevices devices, List<FenceLevel> levels, Supplier<Verdict> verdict) {
        this.devices = devices;
        this.levels = levels;
        this.verdict = verdict;
        this.deadline = System.nanoTime() + LevelSteps.longest(levels).toNanos();
    }

    /** Each level has a head start on the next. The first proof wins. */
    Outcome cut(Map<FenceLevel, EarlyReading> early, Duration headStart) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        long nextAt = System.nanoTime();
        try {
            while (failures.size() < levels.size()) {
                if (threads.size() < levels.size() && System.nanoTime() - nextAt >= 0) {
                    start(levels.get(threads.size()), level -> cut(level, early.get(level)));
                    nextAt = System.nanoTime() + headStart.toNanos();
                }
                Outcome outcome = next();
                if (outcome == null) {
                    continue;
                }
                if (outcome.done()) {
                    return new Outcome(true, outcome.level(), "power read as off");
                }
                failures.add(outcome.detail());
                if (outcome.level().isEmpty()) {
                    break;
                }
                if (outcome.level().equals(levels.get(threads.size() - 1).name())) {
                    nextAt = System.nanoTime();
                }
            }
            return new Outcome(false, "", String.join("; ", failures));
        } finally {
            killAll();
        }
    }

    private String cut(FenceLevel level, EarlyReading early) throws InterruptedException {
        LevelSteps steps = LevelSteps.cut(level, early == null ? Set.of() : early.readOn());
        while (!steps.isOver()) {
            AgentAnswer answer = ask(level, steps.next().action(), steps.next().outlet());
            steps = steps.after(answer.power(), answer.detail());
        }
        return steps.failure();
    }

    /** All levels at once: any of them may have switched the machine off. */
    Outcome restore() throws InterruptedException {
        List<String> failures = new ArrayList<>();
        try {
            levels.forEach(level -> start(level, this::restore));
            int open = levels.size();
            while (open > 0) {
                Outcome outcome = next();
                if (outcome != null) {
                    open = outcome.level().isEmpty() ? 0 : open - 1;
                    if (!outcome.done()) {
                        failures.add(outcome.detail());
                    }
                }
            }
            return new Outcome(
                    failures.isEmpty(), "", failures.isEmpty() ? "power read as on" : String.join("; ", failures));
        } finally {
            killAll();
        }
    }

    /** An outlet that fails does not keep the others off: one power supply is enough to boot. */
    private String restore(FenceLevel level) throws InterruptedException {
        String failure = null;
        for (String outlet : LevelSteps.outlets(level)) {
            AgentAnswer answer = ask(level, Action.ON, outlet);
            if (answer.power() == Power.ON) {
                answer = ask(level, Action.STATUS, outlet);
            }
            if (answer.power() != Power.ON && failure == null) {
                failure = (outlet.isEmpty() ? "" : "outlet " + outlet + ": ")
                        + (answer.power() == Power.OFF ? "still off after it was switched on" : answer.detail());
            }
        }
        return failure;
    }

    private AgentAnswer ask(FenceLevel level, Action action, String outlet) throws InterruptedException {
        String stop = whyStop();
        return stop == null ? devices.ask(level, action, outlet) : AgentAnswer.failed(stop);
    }

    private String whyStop() {
        Verdict now = verdict.get();
        if (now != Verdict.CARRY_OUT) {
            return now.reason();
        }
        return System.nanoTime() - deadline >= 0 ? "the time for the order is over" : null;
    }

    /** The outcome of a level, or the end of all, or null if there is no news yet. */
    private Outcome next() throws InterruptedException {
        Outcome outcome = outcomes.poll(BETWEEN_LOOKS.toNanos(), TimeUnit.NANOSECONDS);
        String stop = outcome == null ? whyStop() : null;
        return stop == null ? outcome : new Outcome(false, "", stop);
    }

    private void start(FenceLevel level, Work work) {
        threads.add(Thread.ofPlatform().daemon().name("fence-" + level.name()).start(() -> {
            try {
                String failure = work.failure(level);
                outcomes.add(new Outcome(
                        failure == null, level.name(), failure == null ? "" : level.name() + ": " + failure));
            } catch (InterruptedException killed) {
                // Nobody waits for it.
            }
        }));
    }

    private void killAll() throws InterruptedException {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
