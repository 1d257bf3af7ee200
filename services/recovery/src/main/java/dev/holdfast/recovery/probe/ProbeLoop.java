package dev.holdfast.recovery.probe;

import dev.holdfast.core.probe.ProbeInput;
import dev.holdfast.core.probe.ProbeJudge;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.core.probe.ProbeState;
import dev.holdfast.guard.client.PauseLog;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Probes one guest from its start to its end on a thread of its own; {@link ProbeJudge} decides what the answers
 * mean. One loop per start: it is made when the guest was started and closed when it was stopped.
 */
public final class ProbeLoop implements AutoCloseable {

    /** By when a changed probe counts, however long it is from one probe to the next. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Supplier<PresentProbe.Asking> present;
    private final BooleanSupplier answeredBefore;
    private final Consumer<ProbeNews> listener;
    private final Circumstances circumstances;
    private final Thread thread;
    private final long origin = System.nanoTime();
    private PresentProbe.Asking asking;
    private ProbeState state = ProbeState.startedAt(Duration.ZERO);
    /** Null before the first. */
    private ProbeNews lastEvent;
    private volatile Duration answeredAt;

    /**
     * Begins to probe at once.
     *
     * @param present how the guest is to be asked now
     * @param answeredBefore whether the guest answered this probe before the loop began; this may become known late
     * @param machine null for a program
     * @param listener gets each transition, in order, on the loop's thread; while it works nothing is probed
     */
    public ProbeLoop(
            String guest, Supplier<PresentProbe.Asking> present, BooleanSupplier answeredBefore, PauseLog pauses, NodeSigns node,
            MachineSigns machine, Consumer<ProbeNews> listener) {
        this.circumstances = new Circumstances(pauses, node, machine);
        this.present = present;
        this.answeredBefore = answeredBefore;
        this.asking = present.get();
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("probe-loop-" + guest).start(this::run);
    }

    /** How long ago the guest answered or refused last; empty if it never did. */
    public Optional<Duration> silentFor() {
        return Optional.ofNullable(answeredAt).map(at -> now().minus(at));
    }

    /** Ends the loop and a probe under way; the listener is not called again once this has returned. */
    @Override
    public void close() {
        thread.interrupt();
        boolean interrupted = false;
        while (thread.isAlive() && Thread.currentThread() != thread) {
            try {
                thread.join();
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Duration begun = now();
                awaitNext(begun.plus(probe(begun)));
            }
        } catch (InterruptedException closed) {
            // The guest was stopped.
        }
    }

    /** Returns the time from this probe's beginning to the next one's. */
    private Duration probe(Duration begun) throws InterruptedException {
        ProbeJudge judge = new ProbeJudge(asking.timing(), circumstances.isOfMachine());
        // The first failure does not count: a new process may spend that probe's time on loading a driver.
        // An event of this loop, such as a reboot, is newer than the log.
        if (lastEvent == null && state.silence() != null && answeredBefore.getAsBoolean()) {
            state = state.adopted();
        }
        circumstances.probeBegins();
        ProbeResult result = asking.probe().ask();
        Duration ended = now();
        answeredAt = result instanceof ProbeResult.Failing ? answeredAt : ended;
        boolean counted = true;
        Duration timeout = asking.timing().timeout();
        for (ProbeInput input : circumstances.of(result, origin + begun.toNanos(), origin + ended.toNanos(), timeout)) {
            ProbeJudge.Step step = judge.judge(state, input, ended);
            state = step.state();
            step.news().ifPresent(this::tell);
            counted = !(input instanceof ProbeInput.Probed probed) || probed.weight() > 0;
        }
        // With the interval of the snapshots, every probe could fall into a pause.
        return counted || circumstances.isWithoutLog() ? judge.untilNext(state) : ProbeJudge.EAGER;
    }

    /** That it answers a changed probe, too, is no news. */
    private void tell(ProbeNews news) {
        if (!(news instanceof ProbeNews.Answers && lastEvent instanceof ProbeNews.Answers)) {
            listener.accept(news);
        }
        lastEvent = news;
    }

    private void awaitNext(Duration due) throws InterruptedException {
        while (!isAskedAnew()) {
            long nanos = due.minus(now()).toNanos();
            if (nanos <= 0) {
                return;
            }
            Thread.sleep(Duration.ofNanos(Math.min(nanos, LOOK.toNanos())));
        }
    }

    /**
     * Whether the probe was changed. One with a mistake must not end a guest that is well after a few seconds: it has as long
     * as a start for its first answer.
     */
    private boolean isAskedAnew() {
        PresentProbe.Asking now = present.get();
        if (now == asking) {
            return false;
        }
        asking = now;
        state = ProbeState.startedAt(now());
        return true;
    }

    private Duration now() {
        return Duration.ofNanos(System.nanoTime() - origin);
    }
}
