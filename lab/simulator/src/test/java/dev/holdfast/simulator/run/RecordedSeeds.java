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
            case FIRST_LEASE_UNCHAINED -> 10;
            case RENEW_WITHOUT_LOOK -> 63;
            case INCARNATION_NOT_COMPARED -> 17;
            case OLD_BOOT_ACCEPTED -> 19;
            case START_BEFORE_ARMING -> 219;
            case REOPEN_NO_PET -> 11;
            case START_TIMEOUT -> 22;
            case STOPPED_IN_FLIGHT -> 17;
            case GAP_UNNOTICED -> 10;
            case OFFSETS_ALONE -> 302;
            case READERS_SETTINGS -> 33;
            case LONGER_FORGOTTEN -> 17;
            case LONGER_LEASE_KEPT -> 43;
            case PROMOTE_WITHOUT_FLOOR -> 103;
            case RECEIVE_LOWER_EPOCH -> 17;
            case UNASKED_REPORT_BELIEVED -> 33;
            case FULL_POOL_A_TARGET -> 5;
            case BEATS_ON_HUNG_DISK -> 23;
            case SILENCE_WAITS_FOR_AGENT -> 8;
            case CUT_ON_STALL -> 16;
            case BEAT_LEAVES_ORDER_OPEN -> 93;
            case CACHED_STATUS -> 5;
            case ONE_OUTLET -> 6;
            case READ_AS_YOU_GO -> 20;
            case ALREADY_OFF_COUNTS -> 5;
            case UNTESTED_LEVEL -> 9;
            case WRITE_NOT_AWAITED -> 39;
            case ALONE_BEFORE_RECORD -> 9;
            case SYNC_BEFORE_SNAPSHOT -> 21;
            case GENERATION_NOT_COMPARED -> 5;
            case MIRROR_RECONNECTS -> 45;
            case ADOPTED_LOG_NOT_CUT -> 39;
            case PROOF_OUTLIVES_RUN -> 155;
            case SOURCE_LEFT_BEHIND -> 5;
            case LOG_DELETED_AT_RESTART -> 5;
            case DAMAGE_IGNORED -> 5;
            case ROLLBACK_SKIPPED -> 227;
            case PROMOTED_AGAIN -> 11;
            case APART_IGNORED -> 10;
            case TOGETHER_IGNORED -> 39;
            case STRANGER_FOR_PARTNER -> 107;
            case MOVE_LEAVES_GROUP -> 43;
            case GROUP_STAYS_SPLIT -> 187;
            case RIVALS_STAY -> 226;
            case AFTER_LIMIT_IGNORED -> 43;
            case APART_PINS -> 18;
            case FAILED_PROMOTION_FORGOTTEN -> 23;
            case RULES_SKIP_COLD_START -> 15;
            case RULES_FORGET_REFUSER -> 63;
            case BALANCING_RESTLESS -> 143;
            case ARMED_UNHEARD -> 26;
            case DISARMED_LOSS_HIDDEN -> 26;
            case PROMISE_IGNORED -> 4;
            case PROMISES_FOR_EVER -> 15;
            case RESTART_NOT_AWAITED -> 7;
            case PROMISED_LOSS_HIDDEN -> 42;
            case CANCELLED_UNASKED -> 593;
            case DEAD_SERVES -> 36;
            case PROBES_IGNORED -> 87;
            case GAP_HIDES_DISARMING -> 42;
            default -> 1;
        };
    }
}
