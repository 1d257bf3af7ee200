package dev.holdfast.simulator.mutation;

import static dev.holdfast.simulator.fault.Fault.*;
import static dev.holdfast.simulator.fault.Fault.AGENT_LATE;
import static dev.holdfast.simulator.fault.Fault.BMC_SILENT;
import static dev.holdfast.simulator.fault.Fault.DECIDER_LAG;
import static dev.holdfast.simulator.fault.Fault.DISARM;
import static dev.holdfast.simulator.fault.Fault.FENCE_COMMAND;
import static dev.holdfast.simulator.fault.Fault.GUARDS_CUT;
import static dev.holdfast.simulator.fault.Fault.GUARDS_LOSSY;
import static dev.holdfast.simulator.fault.Fault.GUARD_DEATH;
import static dev.holdfast.simulator.fault.Fault.KAFKA_CUT;
import static dev.holdfast.simulator.fault.Fault.LEVEL_CHANGED;
import static dev.holdfast.simulator.fault.Fault.LOG_GAP;
import static dev.holdfast.simulator.fault.Fault.MIGRATION;
import static dev.holdfast.simulator.fault.Fault.ORDER_RE_READ;
import static dev.holdfast.simulator.fault.Fault.OUTLET_TOUCHED;
import static dev.holdfast.simulator.fault.Fault.PAIR_CUT;
import static dev.holdfast.simulator.fault.Fault.PDU_CONFUSED;
import static dev.holdfast.simulator.fault.Fault.PEER_CUT;
import static dev.holdfast.simulator.fault.Fault.PLANNED_WORK;
import static dev.holdfast.simulator.fault.Fault.POWER_LOSS;
import static dev.holdfast.simulator.fault.Fault.SERVICES_AWAY;
import static dev.holdfast.simulator.fault.Fault.SLOW_LOG;
import static dev.holdfast.simulator.fault.Fault.STALL;
import static dev.holdfast.simulator.fault.Fault.UNASKED_REPORT;

import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.simulator.fault.Fault;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * A mistake that an implementation of the protocol could contain. The simulator has to see each of them: what it does
 * not see when it is there, it would not see either if it came back.
 */
public enum Mutation {
    FEED_TO_LEASE_END("feed-to-lease-end", "the watchdog device is fed to the end of the lease, and T has one watchdog time only",
            GuardMutations::fedToTheEnd, PAUSE, CUT_OUT, CUT_OFF),
    LEASE_FROM_ACK("lease-from-ack", "the lease counts from the acknowledgement, not from the sending",
            LeaseMutations::fromAcknowledgement, SLOW_ACKS, CUT_OUT, CUT_OFF),
    NO_WATCHDOG_TERM("no-watchdog-term", "the silence that fences does not contain the watchdog's time",
            DecisionMutations::withoutWatchdogTerm, CUT_OUT, CUT_OFF, PAUSE),
    NO_CAUSALITY("no-causality", "a witness's beat counts as sent after whatever stands before it on the log",
            DecisionMutations::withoutCausality, SLOW_LOG, STALL, CUT_OFF, POWER_LOSS),
    FIRST_LEASE_UNCHAINED("first-lease-unchained", "the lease has no end before it is first granted",
            LeaseMutations::firstOutsideTheChain, PAUSE, AGENT_CRASH, CONSUMER_LAG),
    RENEW_WITHOUT_LOOK("renew-without-look", "an acknowledgement renews a lease that is over",
            LeaseMutations::renewedWithoutLooking, PAUSE, AGENT_CRASH, CONSUMER_LAG),
    LATCH_FORGOTTEN("latch-forgotten", "the guard takes a feeding that comes after its deadline",
            GuardMutations::expiryForgotten, PAUSE, CUT_OFF, CONSUMER_LAG, AGENT_CRASH),
    BASE_KEPT("base-kept", "testimony about a silence stands although the node beats again",
            DecisionMutations::basesKept, CUT_OUT, CUT_OFF, SLOW_LOG),
    INCARNATION_NOT_COMPARED("incarnation-not-compared", "a start is carried out whatever incarnation it is for",
            NodeMutations::incarnationNotCompared, DECIDER_LAG, GUARD_DEATH, GUEST_CRASH, COMMAND),
    OLD_BOOT_ACCEPTED("old-boot-accepted", "a delayed beat of an earlier boot counts as the node's present word",
            DecisionMutations::oldBootAccepted, SLOW_LOG, POWER_LOSS, CUT_OUT, AGENT_CRASH),
    START_BEFORE_ARMING("start-before-arming", "a guest is started before the guard is armed",
            NodeMutations::startedBeforeArming, PAUSE, AGENT_CRASH, POWER_LOSS, CUT_OFF),
    FLOOR_NOT_FILED("floor-not-filed", "the floor of a start is not filed",
            NodeMutations::floorNotFiled, RE_READ, COMMAND, GUEST_CRASH),
    REOPEN_NO_PET("reopen-no-pet", "opening the watchdog again, which winds it up, needs no lease",
            GuardMutations::reopenedWithoutLease, AGENT_CRASH, CUT_OFF, CUT_OUT, CUT_IN),
    START_TIMEOUT("start-timeout", "a start that is not answered in time leaves P",
            BeliefMutations::startTimeout, START_HANGS, CUT_OUT, CUT_OFF, POWER_LOSS, COMMAND),
    STOPPED_IN_FLIGHT("stopped-in-flight", "a stop is answered while a start of the guest is under way",
            NodeMutations::stoppedInFlight, START_HANGS, COMMAND, NODE_STOPPED, PAUSE),
    SOURCE_DISCHARGED("source-discharged", "the source of a move leaves P before it says that its guest is dead",
            BeliefMutations::sourceDischarged, COMMAND, REPLICATION_LAGS, CONSUMER_LAG),
    GAP_UNNOTICED("gap-unnoticed", "a gap in the log is not noticed",
            DecisionMutations::gapUnnoticed, LOG_GAP, LOG_TRUNCATED),
    OFFSETS_ALONE("offsets-alone", "a quoted offset counts whatever record of whichever log stood there",
            DecisionMutations::offsetsAlone, LOG_TRUNCATED, SLOW_LOG),
    SUSPEND_UNNOTICED("suspend-unnoticed", "the lease counts on a clock that stands still in a suspended machine",
            LeaseMutations::suspendUnnoticed, SUSPEND, CUT_OUT, CUT_OFF, SLOW_LOG),
    NO_DRIFT("no-drift", "the proven time is not reduced by the clocks' greatest error",
            DecisionMutations::withoutDrift, DRIFT, CUT_OUT, CUT_OFF),
    READERS_SETTINGS("readers-settings", "the silence that fences comes from the reader's settings",
            DecisionMutations::readersSettings, SETTINGS, CUT_OUT, CUT_OFF, CONSUMER_LAG),
    LONGER_FORGOTTEN("longer-forgotten", "a beat that names a shorter lease is all that its node is judged by",
            DecisionMutations::longerForgotten, SETTINGS, CUT_OUT, CUT_OFF),
    LONGER_LEASE_KEPT("longer-lease-kept", "a node names a shorter lease and goes on with the longer one",
            LeaseMutations::longerLeaseKept, SETTINGS, CUT_OUT, CUT_OFF),
    PROMOTE_WITHOUT_FLOOR("promote-without-floor", "a promotion files no floor",
            NodeMutations::promotedWithoutFloor, COMMAND, REPLICATION_LAGS, POWER_LOSS, CUT_OFF, RE_READ),
    RECEIVE_LOWER_EPOCH("receive-lower-epoch", "a stream of an older owner is let in",
            NodeMutations::lowerEpochReceived, REPLICATION_LAGS, CUT_OFF, COMMAND),
    UNASKED_REPORT_BELIEVED("unasked-report-believed", "a node is fenced by any report that it has no power",
            BeliefMutations::unaskedReportBelieved, UNASKED_REPORT),
    FULL_POOL_A_TARGET("full-pool-a-target", "a full pool takes guests as if it had room",
            DecisionMutations::fullPoolATarget, POOL, POWER_LOSS, CUT_OFF, COMMAND),
    OLDER_DISK_UNNOTICED("older-disk-unnoticed", "a node goes on with an older image of its disk",
            NodeMutations::olderDiskUnnoticed, OLDER_DISK),
    BEATS_ON_HUNG_DISK("beats-on-hung-disk", "a node keeps its lease while its guests hang on their disk",
            NodeMutations::beatsOnHungDisk, HUNG_DISK),
    OWN_FENCE_IGNORED("own-fence-ignored", "a node goes on after it read that it is fenced",
            GuardMutations::ownFenceIgnored, FALSE_FENCE),
    COLD_START_UNNOTICED("cold-start-unnoticed", "after a cold start a replica is promoted before coldStartWait is over",
            ColdStartMutations::unnoticed, COLD_START, DRIFT),
    COLD_START_ENDLESS("cold-start-endless", "after a cold start the missing machine is awaited for ever",
            ColdStartMutations::endless, COLD_START, DRIFT),
    SILENCE_WAITS_FOR_AGENT("silence-waits-for-agent", "silence does not fence a node that has a fence level",
            PowerMutations::silenceWaitsForAgent, BMC_SILENT, POWER_LOSS),
    CUT_ON_STALL("cut-on-stall", "heartbeats that were written into a stall of the log count for patience",
            PowerMutations::cutOnStall, STALL, BMC_SILENT),
    CUT_WHILE_FROZEN("cut-while-frozen", "a cut is ordered while the log is in doubt",
            PowerMutations::cutWhileFrozen, LOG_GAP, BMC_SILENT),
    ORDER_READ_AGAIN("order-read-again", "an old order to cut the power is carried out again",
            CutMutations::orderReadAgain, ORDER_RE_READ),
    ORDER_NOT_COMPARED("order-not-compared", "any report that names the incarnation answers the open order",
            PowerMutations::orderNotCompared, UNASKED_REPORT, AGENT_LATE),
    BEAT_LEAVES_ORDER_OPEN("beat-leaves-order-open", "the answer to an order counts though the node has sent a heartbeat since",
            PowerMutations::beatLeavesOrderOpen, ORDER_RE_READ, SLOW_LOG),
    SUCCESS_BEFORE_OFF("success-before-off", "an agent's success counts, and the power is not read back",
            CutMutations::successBeforeOff, AGENT_LATE),
    CACHED_STATUS("cached-status", "what was read for an earlier order counts as proof",
            CutMutations::cachedStatus, BMC_SILENT),
    ONE_OUTLET("one-outlet", "only the first outlet of a level is switched and read",
            CutMutations::oneOutlet, BMC_SILENT),
    READ_AS_YOU_GO("read-as-you-go", "an outlet is read before the next one is switched off",
            CutMutations::readAsYouGo, OUTLET_TOUCHED, BMC_SILENT),
    ALREADY_OFF_COUNTS("already-off-counts", "off counts though the outlet was never read as on",
            CutMutations::alreadyOffCounts, PDU_CONFUSED, BMC_SILENT),
    UNTESTED_LEVEL("untested-level", "a level is used that has passed no test",
            PowerMutations::untestedLevel, BMC_SILENT),
    TRUST_KEPT("trust-kept", "a level stays trusted when its settings change",
            PowerMutations::trustKept, LEVEL_CHANGED, BMC_SILENT),
    ON_BESIDE_OFF("on-beside-off", "a node is switched on while an agent may still switch it off",
            PowerMutations::onBesideOff, AGENT_LATE, FENCE_COMMAND),
    WRITE_NOT_AWAITED("write-not-awaited", "a write is acknowledged before its mirror has it",
            MirrorMutations.with(Parts.Slip.WRITE_NOT_AWAITED), MIGRATION, PEER_CUT, POWER_LOSS),
    ALONE_BEFORE_RECORD("alone-before-record", "a machine goes on without its mirror before the log has recorded that",
            MirrorMutations.with(Parts.Slip.ALONE_BEFORE_RECORD), MIGRATION, PAIR_CUT, CUT_OFF),
    SYNC_BEFORE_SNAPSHOT("sync-before-snapshot", "a mirror counts as in sync before it has the snapshot that its writes build on",
            MirrorMutations.with(Parts.Slip.SYNC_BEFORE_SNAPSHOT), MIGRATION, REPLICATION_LAGS, POWER_LOSS),
    GENERATION_NOT_COMPARED("generation-not-compared", "a promotion replays any write log",
            MirrorMutations.with(Parts.Slip.GENERATION_NOT_COMPARED), MIGRATION, POWER_LOSS),
    MIRROR_RECONNECTS("mirror-reconnects", "a mirror goes on after its connection has lost writes",
            MirrorMutations.with(Parts.Slip.MIRROR_RECONNECTS), MIGRATION, PEER_CUT, POWER_LOSS),
    ADOPTED_LOG_NOT_CUT("adopted-log-not-cut", "a restarted service takes snapshots without cutting the mirror that it has adopted",
            MirrorMutations.with(Parts.Slip.ADOPTED_LOG_NOT_CUT), MIGRATION, AGENT_CRASH, POWER_LOSS),
    STARTED_BEFORE_REPLAY("started-before-replay", "a promotion is reported before the write log is replayed",
            MirrorMutations.with(Parts.Slip.STARTED_BEFORE_REPLAY), MIGRATION, POWER_LOSS),
    PROOF_OUTLIVES_RUN("proof-outlives-run", "a mirror stays in sync when its machine is started again",
            MirrorMutations::proofOutlivesRun, MIGRATION, GUEST_CRASH, POWER_LOSS, CUT_OUT),
    MIRROR_OUTLIVES_FLOOR("mirror-outlives-floor", "a mirror takes a late write after its volume has changed hands",
            MirrorMutations.with(Parts.Slip.MIRROR_OUTLIVES_FLOOR), MIGRATION, POWER_LOSS),
    RELEASE_ASKS_QEMU("release-asks-qemu", "a node asks QEMU before it releases the writes for which QEMU waits",
            MirrorMutations.with(Parts.Slip.RELEASE_ASKS_QEMU), MIGRATION, POWER_LOSS),
    RUNS_BESIDE_SOURCE("runs-beside-source", "the target of a live migration runs before its source has ended",
            MirrorMutations.with(Parts.Slip.RUNS_BESIDE_SOURCE), MIGRATION, PEER_CUT),
    CANCELLED_UNASKED("cancelled-unasked", "the log ends a live migration without the word of its source",
            MirrorMutations::cancelledUnasked, MIGRATION, CONSUMER_LAG),
    SOURCE_LEFT_BEHIND("source-left-behind", "the source of a live migration does not get what the target writes",
            MirrorMutations.with(Parts.Slip.SOURCE_LEFT_BEHIND), MIGRATION, POWER_LOSS),
    LOG_DELETED_AT_RESTART("log-deleted-at-restart", "a mirror deletes its write log as soon as the machine runs again",
            CopyMutations::logDeletedAtRestart, MIGRATION, GUEST_CRASH, SLOW_DEATH),
    READ_ERROR_ENDS_MIRROR("read-error-ends-mirror", "an owner that cannot read its own disk reports its mirror as lost",
            MirrorMutations.with(Parts.Slip.READ_ERROR_ENDS_MIRROR), MIGRATION, DISK_FAILS),
    DAMAGE_IGNORED("damage-ignored", "a guest is tried in place for ever on a volume that is missing",
            CopyMutations::damageIgnored, VOLUME_VANISHES),
    ROLLBACK_SKIPPED("rollback-skipped", "a promoted mirror is taken for a volume that is rolled back already",
            MirrorMutations.with(Parts.Slip.ROLLBACK_SKIPPED), MIGRATION, ROLLBACK),
    PROMOTED_AGAIN("promoted-again", "a promotion that is read again replaces a volume that was rolled back since",
            MirrorMutations.with(Parts.Slip.PROMOTED_AGAIN), ROLLBACK, RE_READ, COMMAND),
    ORDER_IGNORED("order-ignored", "a guest starts before those that it names answer",
            PlanMutations::orderIgnored, PLANNED_WORK, POWER_LOSS),
    APART_IGNORED("apart-ignored", "a guest comes to one that it must avoid",
            PlanMutations::apartIgnored, PLANNED_WORK, POWER_LOSS),
    TOGETHER_IGNORED("together-ignored", "a guest starts away from its partner",
            PlanMutations::togetherIgnored, PLANNED_WORK, POWER_LOSS),
    STRANGER_FOR_PARTNER("stranger-for-partner", "where every node runs a guest, any of them counts as a partner",
            RuleMutations::strangerForPartner, PLANNED_WORK, POWER_LOSS, GUEST_CRASH),
    MOVE_LEAVES_GROUP("move-leaves-group", "a guest that moves forgets its partners",
            RuleMutations::moveLeavesGroup, PLANNED_WORK, COMMAND),
    GROUP_STAYS_SPLIT("group-stays-split", "running guests are not moved to their partners",
            () -> RuleMutations.neverCorrected(NodeRules::together), DISARM, COMMAND),
    RIVALS_STAY("rivals-stay", "running guests are not moved away from those that they must avoid",
            () -> RuleMutations.neverCorrected(NodeRules::apart), PLANNED_WORK),
    AFTER_LIMIT_IGNORED("after-limit-ignored", "a guest waits for those that it starts after without a limit",
            RuleMutations::afterLimitIgnored, PLANNED_WORK),
    APART_PINS("apart-pins", "a guest that must avoid another waits for the node that it ran on",
            RuleMutations::apartPins, PLANNED_WORK, POWER_LOSS),
    FAILED_PROMOTION_FORGOTTEN("failed-promotion-forgotten", "a guest with rules moves under an epoch that its only node refuses",
            RuleMutations::failedPromotionForgotten, PLANNED_WORK, COMMAND, PROMOTION_CUT, POWER_LOSS),
    RULES_SKIP_COLD_START("rules-skip-cold-start", "guests with an order or rules are promoted before coldStartWait is over",
            RuleMutations::coldStartSkipped, PLANNED_WORK, COLD_START),
    RULES_FORGET_REFUSER("rules-forget-refuser", "a guest with an order or rules forgets which nodes could not start it",
            RuleMutations::refuserForgotten, PLANNED_WORK, NODE_REFUSES, POWER_LOSS),
    STOP_IGNORED("stop-ignored", "a guest starts while the whole cluster is stopped",
            PlanMutations::stopIgnored, PLANNED_WORK, GUEST_CRASH),
    BALANCING_RESTLESS("balancing-restless", "balancing forgets its last moves",
            PlanMutations::restless, PLANNED_WORK),
    DISARMED_FENCED("disarmed-fenced", "a disarmed node is fenced after the usual silence",
            () -> PlanMutations.leaseForgotten(false), DISARM, CUT_OFF),
    GAP_HIDES_DISARMING("gap-hides-disarming", "lost heartbeats are taken to have named the usual lease",
            PlanMutations::gapHidesLease, DISARM, LOG_GAP, CUT_OFF, DECIDER_LAG),
    ARMED_BY_ORDER("armed-by-order", "the order to arm is taken for the end of the long lease",
            () -> PlanMutations.leaseForgotten(true), DISARM, CUT_OFF),
    ARMED_UNHEARD("armed-unheard", "the cluster counts as armed while a silent node may still read the order to disarm",
            PlanMutations::armedUnheard, DISARM, CUT_OFF),
    DISARMED_LOSS_HIDDEN("disarmed-loss-hidden", "the guest of a disarmed node is taken to have ended with the last heartbeat",
            PlanMutations::lossUntilLastHeartbeat, DISARM, POWER_LOSS),
    PROMISE_TOO_SHORT("promise-too-short", "a guard releases a node that may still run on its promise",
            GuardMutations::tooShort, GUARDS_CUT, CUT_OFF),
    PROMISE_FROM_ARRIVAL("promise-from-arrival", "a promise counts from the arrival of the answer, not from the sending of the ask",
            GuardMutations::fromArrival, GUARDS_LOSSY, KAFKA_CUT),
    RELEASE_NOT_LATCHED("release-not-latched", "a guard promises again while its release is its last word on the log",
            GuardMutations::releaseNotLatched, GUARDS_CUT, KAFKA_CUT),
    PROMISE_IGNORED("promise-ignored", "a witness counts for a fence though it has not released the node",
            PromiseMutations::ignored, KAFKA_CUT),
    CUT_WHILE_HEARD("cut-while-heard", "the power of a node is cut while the witnesses hear its guard",
            PromiseMutations::cutWhileHeard, KAFKA_CUT, BMC_SILENT),
    PROMISE_BEFORE_ARMING("promise-before-arming", "a guard promises before a heartbeat of its incarnation says so",
            GuardMutations::beforeArming, GUARD_DEATH, KAFKA_CUT),
    PROMISES_FOR_EVER("promises-for-ever", "guards go on promising after the log has ended that",
            GuardMutations::forEver, KAFKA_CUT),
    RESTART_NOT_AWAITED("restart-not-awaited", "services that restart get no more time than a node that has lost the log",
            PromiseMutations::restartNotAwaited, SERVICES_AWAY),
    ENDED_BY_TIME("ended-by-time", "promises end after a fixed time, although all guests serve",
            PromiseMutations::endedByTime, KAFKA_CUT),
    SERVING_HIDDEN("serving-hidden", "the guests of a silent node are taken for dead",
            PromiseMutations::servingHidden, KAFKA_CUT, SERVICES_AWAY),
    DEAD_SERVES("dead-serves", "a guest that has ended, or has no carrier, is taken to serve",
            PromiseMutations::deadServes, MAIN_CABLE),
    PROBES_IGNORED("probes-ignored", "the probes of the other nodes count for nothing",
            PromiseMutations::probesIgnored, PATH_CUT),
    GUARD_ENDS_WITH_SERVICES("guard-ends-with-services", "a guard kills its guests when the services end",
            GuardMutations::endsWithServices, SERVICES_AWAY),
    GUESTS_INHERITED("guests-inherited", "restarted services begin a new incarnation while the guests of the old one run",
            GuardMutations::guestsInherited, SERVICES_AWAY),
    PROMISED_LOSS_HIDDEN("promised-loss-hidden", "a guest that ran on promises is taken to have ended with the last heartbeat",
            PromiseMutations::lossHidden, KAFKA_CUT, PAIR_CUT);

    private final String id;
    private final String sentence;
    private final Supplier<Parts> parts;
    private final List<Fault> faults;

    Mutation(String id, String sentence, Supplier<Parts> parts, Fault... faults) {
        this.id = id;
        this.sentence = sentence;
        this.parts = parts;
        this.faults = List.of(faults);
    }

    /** Its name on the command line and in results. */
    public String id() {
        return id;
    }

    public String sentence() {
        return sentence;
    }

    /** The cluster that makes this mistake. */
    public Parts parts() {
        return parts.get();
    }

    /** The tolerated faults under which the mistake shows soonest. */
    public List<Fault> faults() {
        return faults;
    }

    /**
     * The mutations of that name: {@code all}, or one id.
     *
     * @throws IllegalArgumentException naming what is unknown
     */
    public static List<Mutation> named(String name) {
        if (name.equals("all")) {
            return List.of(values());
        }
        return Arrays.stream(values())
                .filter(mutation -> mutation.id.equals(name))
                .findFirst()
                .map(List::of)
                .orElseThrow(() -> new IllegalArgumentException("no mutation '" + name + "'; use all, or one of "
                        + Arrays.stream(values()).map(Mutation::id).toList()));
    }
}
