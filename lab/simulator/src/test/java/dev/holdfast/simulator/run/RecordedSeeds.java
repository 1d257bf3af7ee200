package dev.holdfast.simulator.run;

import dev.holdfast.simulator.mutation.Mutation;

/**
 * The first seed that showed each mistake, as {@code holdfast simulate --mutate all} prints it. A search begins there. If a change gives
 * that seed another story, the search goes on and only takes longer.
 */
final class RecordedSeeds {

    private RecordedSeeds() {}

    static long of(Mutation mutation) {
        return switch (mutation) {
            case FEED_TO_LEASE_END -> 7;
            case FIRST_LEASE_UNCHAINED -> 9;
            case RENEW_WITHOUT_LOOK -> 60;
            case INCARNATION_NOT_COMPARED -> 17;
            case OLD_BOOT_ACCEPTED -> 4;
            case REOPEN_NO_PET -> 10;
            case START_TIMEOUT -> 22;
            case STOPPED_IN_FLIGHT -> 76;
            case GAP_UNNOTICED -> 3;
            case OFFSETS_ALONE -> 300;
            case NO_DRIFT -> 2;
            case READERS_SETTINGS -> 17;
            case LONGER_FORGOTTEN -> 6;
            case LONGER_LEASE_KEPT -> 43;
            case PROMOTE_WITHOUT_FLOOR -> 23;
            case RECEIVE_LOWER_EPOCH -> 17;
            case FULL_POOL_A_TARGET -> 5;
            case BEATS_ON_HUNG_DISK -> 21;
            case COLD_START_UNNOTICED -> 2;
            case SILENCE_WAITS_FOR_AGENT -> 8;
            case CUT_ON_STALL -> 16;
            case BEAT_LEAVES_ORDER_OPEN -> 6;
            case CACHED_STATUS -> 5;
            case ONE_OUTLET -> 6;
            case READ_AS_YOU_GO -> 20;
            case ALREADY_OFF_COUNTS -> 5;
            case UNTESTED_LEVEL -> 9;
            case STRANGER_FOR_PARTNER -> 107;
            case MOVE_LEAVES_GROUP -> 43;
            case GROUP_STAYS_SPLIT -> 187;
            case RIVALS_STAY -> 26;
            case AFTER_LIMIT_IGNORED -> 43;
            case APART_PINS -> 35;
            case FAILED_PROMOTION_FORGOTTEN -> 23;
            case RULES_SKIP_COLD_START -> 15;
            case RULES_FORGET_REFUSER -> 63;
            case LOG_DELETED_AT_RESTART, DAMAGE_IGNORED -> 5;
            case ROLLBACK_SKIPPED -> 59;
            case PROMISE_TOO_SHORT, PROMISE_FROM_ARRIVAL, RELEASE_NOT_LATCHED, PROMISE_IGNORED -> 2;
            case GUARD_ENDS_WITH_SERVICES, GUESTS_INHERITED -> 2;
            case CUT_WHILE_HEARD, PROMISE_BEFORE_ARMING -> 3;
            case PROMISES_FOR_EVER -> 15;
            case RESTART_NOT_AWAITED -> 5;
            case PROMISED_LOSS_HIDDEN -> 26;
            default -> 1;
        };
    }
}
