package dev.holdfast.backup.remote;

import java.time.Duration;

/**
 * How restic is run for a target.
 *
 * @param program a name on the PATH, or a path
 * @param silence how long a run may make no progress
 * @param retries how long restic may repeat one request that fails
 * @param grace time between SIGTERM and SIGKILL; removing the run's lock may take half as long again
 * @param background whether restic gets one core and a low priority, because the machine has guests to run
 */
public record RunOptions(String program, Duration silence, Duration retries, Duration grace, boolean background) {

    /** For a node's work. A silent target is reported within 5 min 45 s. */
    public static final RunOptions NODE =
            new RunOptions("restic", Duration.ofMinutes(5), Duration.ofMinutes(1), Duration.ofSeconds(30), true);

    /** For work that a person waits for. */
    public static final RunOptions PERSON = new RunOptions(NODE.program, NODE.silence, NODE.retries, NODE.grace, false);

    public RunOptions withLimits(Duration newSilence, Duration newRetries, Duration newGrace) {
        return new RunOptions(program, newSilence, newRetries, newGrace, background);
    }
}
