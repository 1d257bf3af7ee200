package dev.holdfast.core.migration;

import static dev.holdfast.core.migration.ArrivalAction.AWAIT_WORD;
import static dev.holdfast.core.migration.ArrivalAction.LOAD_MEMORY;
import static dev.holdfast.core.migration.ArrivalAction.MIRROR_TO_SOURCE;
import static dev.holdfast.core.migration.ArrivalAction.PREPARE_VOLUME;
import static dev.holdfast.core.migration.ArrivalAction.REFUSE;
import static dev.holdfast.core.migration.ArrivalAction.RUN_MACHINE;
import static dev.holdfast.core.migration.ArrivalAction.SAY_PREPARED;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.migration.ArrivalFacts.Start;
import dev.holdfast.core.migration.ArrivalState.Asked;
import dev.holdfast.core.migration.ArrivalState.Linking;
import dev.holdfast.core.migration.ArrivalState.Loaded;
import dev.holdfast.core.migration.ArrivalState.Loading;
import dev.holdfast.core.migration.ArrivalState.Prepared;
import dev.holdfast.core.migration.ArrivalState.Preparing;
import dev.holdfast.core.migration.ArrivalState.Refused;
import dev.holdfast.core.migration.ArrivalState.Resuming;
import dev.holdfast.core.migration.ArrivalState.Running;
import dev.holdfast.core.migration.ArrivalState.Starting;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The target's part of one live migration.
 *
 * <pre>
 * state      when                                        next       actions
 * Asked      the log shows this migration, in PREPARING  Preparing  prepare the volume
 * Preparing  done                                        Prepared   say PREPARED
 * Prepared   the start is ordered (L1)                   Starting
 * Starting   QEMU waits for the memory                   Linking    mirror to the source (L4)
 * Linking    done                                        Loading    load the memory
 * Loading    done                                        Loaded     await the source's word
 * Loaded     done: the source has said RUN (L2)          Resuming   run the machine
 * Resuming   done                                        Running
 * any        an action fails                             Refused    refuse
 * Asked, Prepared, Starting: 1 min, or the channel ends  Refused    refuse
 * </pre>
 */
public final class ArrivalSteps {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The next state, and what to do now. */
    public record Step(ArrivalState state, List<ArrivalAction> actions) {}

    private ArrivalSteps() {}

    /** @param now by the node's witness clock */
    public static Step decide(ArrivalState state, ArrivalFacts facts, Duration now) {
        return switch (state) {
            case Running _, Refused _ -> step(state);
            case ArrivalState _
            when facts.task().failure() != null -> refuse(facts.task().failure());
            case Asked asked when isInVain(asked.since(), facts, now) -> refuse("the log does not show it");
            case Asked _ -> isOnLog(facts) ? step(new Preparing(), PREPARE_VOLUME) : step(state);
            case Prepared prepared when isInVain(prepared.since(), facts, now) -> refuse("its start is not ordered");
            case Prepared _ -> step(facts.start() == Start.NOT_ORDERED ? state : new Starting(now));
            case Starting starting when isInVain(starting.since(), facts, now) -> refuse("QEMU does not start");
            case Starting _ ->
                facts.start() == Start.AWAITS_MEMORY ? step(new Linking(), MIRROR_TO_SOURCE) : step(state);
            case ArrivalState _ when !facts.task().isDone() -> step(state);
            case Preparing _ -> step(new Prepared(now), SAY_PREPARED);
            case Linking _ -> step(new Loading(), LOAD_MEMORY);
            case Loading _ -> step(new Loaded(), AWAIT_WORD);
            case Loaded _ -> step(new Resuming(), RUN_MACHINE);
            case Resuming _ -> step(new Running());
        };
    }

    private static boolean isOnLog(ArrivalFacts facts) {
        return Optional.ofNullable(facts.guest())
                .flatMap(GuestState::openMigration)
                .filter(open -> open.stage() == Migration.Stage.PREPARING
                        && open.source().equals(facts.source())
                        && open.target().equals(facts.target()))
                .isPresent();
    }

    private static boolean isInVain(Duration since, ArrivalFacts facts, Duration now) {
        return facts.isCut() || now.minus(since).compareTo(PATIENCE) >= 0;
    }

    private static Step refuse(String why) {
        return step(new Refused(why), REFUSE);
    }

    private static Step step(ArrivalState state, ArrivalAction... actions) {
        return new Step(state, List.of(actions));
    }
}
