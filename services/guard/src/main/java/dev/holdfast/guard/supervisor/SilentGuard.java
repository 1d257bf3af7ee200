package dev.holdfast.guard.supervisor;

import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.server.Log;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the guard again and again whether it still works, in a thread of its own, and kills one that does not answer, with all
 * that it guards. Whatever holds it up, a page that cannot be read or a call that does not return: nobody else ends the guests
 * of a lease that is over. As long as a guard lives that thread reads nothing from a disk.
 */
final class SilentGuard {

    private static final Duration PAUSE = Duration.ofMillis(250);
    /** The kill begins at most three of these after the guard's deadline. Watchdog time and margin allow at least 1.25 s. */
    private static final Duration PATIENCE = Duration.ofMillis(250);
    /** Without an answer, one after the other, when it counts as dead already: it may be this process that stood still. */
    private static final int QUESTIONS = 2;

    /** Recovery checks in several times a second. */
    private static final Duration NO_CHECK_IN = Duration.ofSeconds(3);

    private final Path runFolder;
    private final Log log;
    /** The guard that answered last, and where it listens. */
    private ProcessIdentity process;
    private Path socket;
    /** When that one counts as dead unless it answers again; null while it never did, and once it was killed. */
    private volatile Duration deadAt;
    /** When its newest answer arrived, to whichever question. */
    private volatile Duration answered = now();

    private volatile boolean armed;
    private volatile boolean awaitsServices;

    SilentGuard(Path runFolder, Log log) {
        this.runFolder = runFolder;
        this.log = log;
    }

    void watch() {
        Thread.ofPlatform().name("silent-guard").daemon().start(this::run);
    }

    /** By its newest answer. */
    boolean isArmed() {
        return armed;
    }

    /** By its newest answer: it is armed, and no recovery service checks in. */
    boolean awaitsServices() {
        return awaitsServices;
    }

    private void run() {
        try {
            GuardKill.load();
            while (true) {
                if (process == null || !process.isAlive()) {
                    socket = null;
                    deadAt = null;
                }
                ask();
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void ask() throws InterruptedException {
        Duration asked = now();
        try {
            Path there = socket == null ? Endpoint.read(runFolder) : socket;
            try (GuardClient guard = GuardClient.connect(runFolder, there, "supervisor", new GuardListener() {})) {
                if (!guard.guard().guard().equals(process)) {
                    process = guard.guard().guard();
                    deadAt = null;
                }
                socket = there;
                follow(guard);
            }
        } catch (IOException noAnswer) {
            if (isDeadSince(asked) && process.isAlive()) {
                kill();
            }
        }
    }

    /** Returns when the connection is of no more use, which may be while the guard is well, or when the guard was killed. */
    private void follow(GuardClient guard) throws InterruptedException {
        int unanswered = 0;
        while (unanswered < QUESTIONS) {
            Duration asked = now();
            CompletableFuture<Answer<GuardStatus>> answer = guard.askStatus();
            // On a machine that is busy an answer takes its time, and counts all the same.
            answer.thenAccept(given -> note(given, asked));
            try {
                if (answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS) instanceof Answer.Refused<GuardStatus>) {
                    return;
                }
                unanswered = 0;
                Thread.sleep(PAUSE);
            } catch (TimeoutException late) {
                unanswered = isDeadSince(asked) && answered.compareTo(asked) < 0 ? unanswered + 1 : 0;
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        kill();
    }

    private void note(Answer<GuardStatus> answer, Duration asked) {
        if (answer instanceof Answer.Given<GuardStatus>(GuardStatus status)) {
            answered = now();
            armed = status.state() == GuardStatus.State.ARMED;
            awaitsServices = armed && status.sinceCheckIn().compareTo(NO_CHECK_IN) > 0;
            deadAt = AnswerRule.deadAt(status, asked);
        }
    }

    private boolean isDeadSince(Duration asked) {
        Duration dead = deadAt;
        return dead != null && asked.compareTo(dead) > 0;
    }

    private void kill() throws InterruptedException {
        deadAt = null;
        log.say("the guard does not answer any more: killing it and the guests");
        new GuardKill(process).run();
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }
}
