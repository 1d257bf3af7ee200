package dev.holdfast.core.probe;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeState.Phase;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides from single probes whether a guest answers.
 *
 * <pre>
 *   any                 --answer---------------------------------------&gt; ANSWERING
 *   ANSWERING           --failuresBeforeDown refusals without an answer-&gt; REFUSING
 *   any other           --refusal--------------------------------------&gt; REFUSING
 *   STARTING            --failure after startWithin--------------------&gt; DOWN, or WORKING for a machine
 *   ANSWERING, REFUSING --failuresBeforeDown failures in a row---------&gt; DOWN, or WORKING for a machine
 *   STARTING            --the log shows an answer in this run----------&gt; ADOPTED
 *   ADOPTED             --failuresBeforeDown failures in a row---------&gt; DOWN, or WORKING for a machine
 *   WORKING             --idle disks, or an hour of silence------------&gt; DOWN
 *   any                 --reset----------------------------------------&gt; STARTING, or DOWN in a boot loop
 * </pre>
 *
 * A guest that Holdfast pauses cannot answer, so that time counts nowhere. The rest of the time does count: a guest
 * that hangs is found however often it is copied.
 */
public final class ProbeJudge {

    /** A starting guest is probed at least this often: every interval waited here is outage. */
    public static final Duration EAGER = Duration.ofMillis(100);

    /** How long a machine may be silent while it works its disks. */
    private static final Duration LONGEST_WORK = Duration.ofHours(1);

    /** As in vSphere. A system that shuts down may wait 90 s for a service, and writes nothing meanwhile. */
    private static final Duration LONGEST_IDLE = Duration.ofMinutes(2);

    /** Less than this is the trickle of a system that only keeps its logs. */
    private static final long WORK_BYTES_PER_SECOND = 2048;

    /** An upgrade of Windows reboots about four times. */
    private static final int MOST_RESETS = 10;

    private final ProbeTiming timing;
    private final boolean machine;

    /** @param machine whether the guest is a virtual machine */
    public ProbeJudge(ProbeTiming timing, boolean machine) {
        this.timing = timing;
        this.machine = machine;
    }

    /** The state after an input, and the news if it is a transition. */
    public record Step(ProbeState state, Optional<ProbeNews> news) {
    }

    /** @param now on the same scale as the state's times, never before them */
    public Step judge(ProbeState state, ProbeInput input, Duration now) {
        return switch (input) {
            case ProbeInput.Paused(Duration time) -> quietly(paused(state, time));
            case ProbeInput.Reset _ -> reset(state, now);
            case ProbeInput.DiskWork(long bytes) -> quietly(state.with(
                    state.silenceAt(now).moved(bytes, WORK_BYTES_PER_SECOND * idleLimit().toSeconds(), now)));
            case ProbeInput.Probed(ProbeResult result, double weight) -> switch (result) {
                case ProbeResult.Answering answer -> answered(state, answer, now);
                case ProbeResult.Refusing refusal -> refused(state, refusal);
                case ProbeResult.Failing failure -> weight > 0
                        ? failed(state.with(state.silenceAt(now).failed(weight)), failure, now)
                        : quietly(state);
            };
        };
    }

    /** From the beginning of one probe to the next. */
    public Duration untilNext(ProbeState state) {
        return state.phase() == Phase.STARTING ? EAGER : timing.interval();
    }

    private static Step answered(ProbeState state, ProbeResult.Answering answer, Duration now) {
        ProbeState next = new ProbeState(Phase.ANSWERING, state.startedAt(), 0, null);
        return state.phase() == Phase.ANSWERING
                ? quietly(next)
                : telling(next, new ProbeNews.Answers(answer.latency(), now.minus(state.startedAt())));
    }

    /** A single refusal between answers, as of a rate limit, is no news. */
    private Step refused(ProbeState state, ProbeResult.Refusing refusal) {
        int refusals = Math.min(state.refusals() + 1, timing.failuresBeforeDown());
        ProbeState next = new ProbeState(state.phase(), state.startedAt(), refusals, null);
        boolean tooFew = state.phase() == Phase.ANSWERING && refusals < timing.failuresBeforeDown();
        return tooFew || state.phase() == Phase.REFUSING
                ? quietly(next)
                : telling(next.in(Phase.REFUSING), new ProbeNews.Refuses(refusal.reason()));
    }

    private Step failed(ProbeState state, ProbeResult.Failing failure, Duration now) {
        boolean overdue = switch (state.phase()) {
            case STARTING -> hasPassed(timing.startWithin(), state.startedAt(), now);
            case ADOPTED, ANSWERING, REFUSING -> state.silence().failures() >= timing.failuresBeforeDown();
            case WORKING -> true;
            case DOWN -> false;
        };
        if (!overdue) {
            return quietly(state);
        }
        String reason = state.phase() == Phase.STARTING ? late(failure) : failure.reason();
        return machine ? silentMachine(state, reason, now) : down(state, reason);
    }

    /** Its services are down during an update, and while it shuts down for a reboot. */
    private Step silentMachine(ProbeState state, String reason, Duration now) {
        String idle = DurationText.of(idleLimit());
        String longest = DurationText.of(LONGEST_WORK);
        if (hasPassed(idleLimit(), state.silence().workedAt(), now)) {
            return down(state, "%s; its disks were idle for %s".formatted(reason, idle));
        }
        if (hasPassed(LONGEST_WORK, state.silence().begunAt(), now)) {
            return down(state, "%s; it worked its disks, but was silent for %s".formatted(reason, longest));
        }
        return state.phase() == Phase.WORKING
                ? quietly(state)
                : telling(state.in(Phase.WORKING), new ProbeNews.Works(
                        "%s; it is restarted when its disks are idle for %s, or after %s".formatted(reason, idle, longest)));
    }

    /** Names the setting: whoever reads that a database is ended while it recovers has to find what to raise. */
    private String late(ProbeResult.Failing failure) {
        return "no answer within %s (probe.startWithin): %s".formatted(DurationText.of(timing.startWithin()), failure.reason());
    }

    private Step reset(ProbeState state, Duration now) {
        Silence silence = state.silenceAt(now).reset(now);
        if (silence.resets() <= MOST_RESETS) {
            return telling(new ProbeState(Phase.STARTING, now, 0, silence), new ProbeNews.Reboots(
                    "it has %s to answer (probe.startWithin)".formatted(DurationText.of(timing.startWithin()))));
        }
        return state.phase() == Phase.DOWN
                ? quietly(state)
                : down(state.with(silence), "it rebooted more than %d times without an answer".formatted(MOST_RESETS));
    }

    private static ProbeState paused(ProbeState state, Duration time) {
        return new ProbeState(state.phase(), state.startedAt().plus(time), state.refusals(),
                state.silence() == null ? null : state.silence().paused(time));
    }

    private Duration idleLimit() {
        return timing.startWithin().compareTo(LONGEST_IDLE) < 0 ? timing.startWithin() : LONGEST_IDLE;
    }

    private static boolean hasPassed(Duration time, Duration since, Duration now) {
        return now.minus(since).compareTo(time) >= 0;
    }

    private static Step down(ProbeState state, String reason) {
        return telling(state.in(Phase.DOWN), new ProbeNews.Down(reason));
    }

    private static Step telling(ProbeState state, ProbeNews news) {
        return new Step(state, Optional.of(news));
    }

    private static Step quietly(ProbeState state) {
        return new Step(state, Optional.empty());
    }
}
