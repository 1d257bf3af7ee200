package dev.holdfast.core.probe;

import java.time.Duration;

/**
 * What is known about a guest from its probes since its last start. All times are on one monotonic scale with any
 * origin.
 *
 * @param phase     what the probes so far add up to
 * @param startedAt when the guest was started or reset, moved on by the time it was paused since
 * @param refusals  refused probes since the last answer
 * @param silence   since the last answer or refusal; {@code null} if no probe has failed since
 */
public record ProbeState(Phase phase, Duration startedAt, int refusals, Silence silence) {

    /** What a guest's probes add up to. */
    public enum Phase {
        /** Started or reset, has not answered yet. */
        STARTING,
        /** Answered an earlier process of this node in the same run, and has not answered this process yet. */
        ADOPTED,
        /** Answers. */
        ANSWERING,
        /** Is alive, and refuses the probe. */
        REFUSING,
        /** A virtual machine that is silent, and has time while it works its disks. */
        WORKING,
        /** Has failed too often or for too long; it still may come back. */
        DOWN
    }

    /** A guest just started. */
    public static ProbeState startedAt(Duration now) {
        return new ProbeState(Phase.STARTING, now, 0, null);
    }

    /** The same guest, once it is known that it answered before. The quick probes of a start do not count as failures. */
    public ProbeState adopted() {
        return phase == Phase.STARTING ? new ProbeState(Phase.ADOPTED, startedAt, 0, null) : this;
    }

    ProbeState in(Phase next) {
        return new ProbeState(next, startedAt, refusals, silence);
    }

    ProbeState with(Silence next) {
        return new ProbeState(phase, startedAt, refusals, next);
    }

    /** The silence that goes on, or else one that begins now. That of a starting guest began with its start. */
    Silence silenceAt(Duration now) {
        return silence != null ? silence : Silence.since(phase == Phase.STARTING ? startedAt : now);
    }
}
