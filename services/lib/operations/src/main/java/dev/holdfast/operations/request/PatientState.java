package dev.holdfast.operations.request;

import dev.holdfast.backup.Progress;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The state for a command that follows what the cluster has accepted. That work goes on while the log moves to another broker or this
 * client is held up, so a look that fails is repeated.
 */
@NullMarked
public final class PatientState implements Supplier<ClusterState> {
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Supplier<ClusterState> states;
    private final Duration longestSilence;
    private final Runnable meanwhile;

    /** @param meanwhile is told of each look that has failed and is repeated */
    public PatientState(ClusterAccess access, Runnable meanwhile) {
        this(new StateReader(access)::state, LONGEST_SILENCE, meanwhile);
    }

    PatientState(Supplier<ClusterState> states, Duration longestSilence, Runnable meanwhile) {
        this.states = states;
        this.longestSilence = longestSilence;
        this.meanwhile = meanwhile;
    }

    /** Shows the wait as a step of that progress. */
    public static PatientState showing(ClusterAccess access, Progress progress) {
        return new PatientState(access, () -> progress.at("Waiting for the log to answer", 0, 0));
    }

    @Override
    public ClusterState get() {
        for (long begun = System.nanoTime(); ; Waiting.pause(BETWEEN_LOOKS)) {
            try {
                return states.get();
            } catch (RuntimeException silent) {
                if (System.nanoTime() - begun >= longestSilence.toNanos()) {
                    throw silent;
                }
                meanwhile.run();
            }
        }
    }
}
