package dev.holdfast.core.model.promise;

import static dev.holdfast.core.model.promise.Setting.DISARMED;
import static dev.holdfast.core.model.promise.Setting.Fault.CHANGES_RELEASE;
import static dev.holdfast.core.model.promise.Setting.Fault.DEVICE;
import static dev.holdfast.core.model.promise.Setting.Fault.DRIFT;
import static dev.holdfast.core.model.promise.Setting.Fault.HELD_UP;
import static dev.holdfast.core.model.promise.Setting.Fault.LATE_KILL;
import static dev.holdfast.core.model.promise.Setting.Fault.NON_VOTER;
import static dev.holdfast.core.model.promise.Setting.Fault.OLD_RELEASE;
import static dev.holdfast.core.model.promise.Setting.Fault.QUEUE;
import static dev.holdfast.core.model.promise.Setting.Fault.REFUSED;
import static dev.holdfast.core.model.promise.Setting.Fault.RESTARTS;
import static dev.holdfast.core.model.promise.Setting.Fault.RESUMES;
import static dev.holdfast.core.model.promise.Setting.Fault.SLOW_DATAGRAMS;
import static dev.holdfast.core.model.promise.Setting.Fault.SLOW_LOG;
import static dev.holdfast.core.model.promise.Setting.Fault.UNARMED;
import static dev.holdfast.core.model.promise.Setting.LONG;
import static dev.holdfast.core.model.promise.Setting.LONG_WATCHDOG;
import static dev.holdfast.core.model.promise.Setting.SHORT;
import static dev.holdfast.core.model.promise.Setting.SHORT_WITH_RHO;
import static dev.holdfast.core.model.promise.Setting.TIGHT;
import static dev.holdfast.core.model.promise.Setting.TIGHT_WITHOUT_RHO;
import static dev.holdfast.core.model.promise.Setting.TINY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import dev.holdfast.core.node.Timing;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** V1 to V7: with all clauses no node is fenced whose guest can still run, and without any one of them some node is. */
@Tag("long")
class PromiseModelTest {
    private static final int MOST_STATES = 400_000;
    private static final Duration STALL = Duration.ofMinutes(2);

    /** The worlds that the rules are made for. */
    private enum Assumed {
        THREE_VOTERS(Setting.of(TINY).witness(SLOW_LOG).witness(SLOW_LOG), 2_500),
        FIVE_VOTERS(Setting.of(TINY).witness().witness().witness().witness(), 2_600),
        FIVE_VOTERS_AND_ONE_IS_OLD(
                Setting.of(TINY).witness().witness().witness().witness(OLD_RELEASE), 600),
        A_NON_VOTER(Setting.of(TINY).with(NON_VOTER).witness().witness().witness(), 950),
        DATAGRAMS(Setting.of(TINY).witness(SLOW_DATAGRAMS).witness(), 2_200),
        HEARTBEATS_OF_X(Setting.of(TINY).with(SLOW_LOG).witness().witness(), 1_800),
        QUEUED_HEARTBEATS(Setting.of(TINY).witness(SLOW_LOG, QUEUE).witness(), 3_100),
        A_WITNESS_RESUMES(Setting.of(TINY).witness(SLOW_LOG, RESUMES).witness(), 11_000),
        A_WITNESS_RESTARTS(Setting.of(TINY).witness(SLOW_LOG, RESTARTS).witness(), 29_000),
        A_WITNESS_IS_REFUSED(
                Setting.of(TINY).witness(SLOW_LOG, RESTARTS, REFUSED).witness(), 28_000),
        A_WITNESS_IS_UPGRADED(
                Setting.of(TINY).witness(OLD_RELEASE, RESTARTS, CHANGES_RELEASE).witness(), 900),
        A_WITNESS_GOES_BACK(Setting.of(TINY).witness(RESTARTS, CHANGES_RELEASE).witness(), 1_900),
        CLOCKS_DRIFT(Setting.of(TIGHT).with(DRIFT).witness().witness(), 900),
        A_DEVICE(Setting.of(SHORT).with(DEVICE).witness().witness(), 1_100),
        A_LONGER_LEASE(besideOld(Setting.of(SHORT, LONG).with(SLOW_LOG), RESTARTS, CHANGES_RELEASE), 15_000),
        ARMING_WITH_A_SHORTER_LEASE(besideOld(Setting.of(LONG, DISARMED, SHORT), RESTARTS, CHANGES_RELEASE), 10_000),
        A_WATCHDOG_TIME_THAT_CHANGES(
                besideOld(Setting.of(SHORT, LONG_WATCHDOG, SHORT).with(DEVICE)), 5_000),
        ARMING_AND_DISARMING(besideOld(Setting.of(DISARMED, SHORT, DISARMED).with(SLOW_LOG, HELD_UP)), 23_000),
        A_LATE_FIRST_FEEDING(
                besideOld(Setting.of(DISARMED, SHORT).with(SLOW_LOG, HELD_UP, UNARMED, DEVICE), OLD_RELEASE), 1_700),
        X_RESUMES(besideOld(Setting.of(DISARMED, SHORT).with(SLOW_LOG, RESUMES)), 9_000);

        private final Setting setting;
        private final int states;

        /** @param states roughly: far fewer would mean that something cannot happen any more */
        Assumed(Setting setting, int states) {
            this.setting = setting;
            this.states = states;
        }
    }

    /** More at once than the gate has time for. */
    private enum Larger {
        SLOW_DATAGRAMS_AND_HEARTBEATS(
                Setting.of(TINY).witness(SLOW_DATAGRAMS, SLOW_LOG).witness(SLOW_DATAGRAMS, SLOW_LOG)),
        A_SLOW_LOG_FOR_ALL(
                Setting.of(TINY).with(SLOW_LOG).witness(SLOW_LOG, QUEUE).witness(SLOW_LOG)),
        A_WITNESS_RESUMES_AND_RESTARTS(
                Setting.of(TINY).witness(SLOW_LOG, RESUMES, RESTARTS).witness()),
        BOTH_WITNESSES_RESTART(Setting.of(TINY).witness(RESTARTS).witness(RESTARTS)),
        FIVE_UNEQUAL_VOTERS(
                Setting.of(TINY).witness().witness().witness(SLOW_LOG).witness(OLD_RELEASE, RESTARTS, CHANGES_RELEASE)),
        A_NON_VOTER_AND_A_SLOW_LOG(Setting.of(TINY)
                .with(NON_VOTER)
                .witness(SLOW_LOG)
                .witness(SLOW_LOG)
                .witness(SLOW_LOG)),
        A_DEVICE_AND_DRIFT(
                Setting.of(SHORT_WITH_RHO).with(DEVICE, DRIFT).witness(SLOW_LOG).witness(SLOW_LOG)),
        A_SHORTER_LEASE_AND_RESTARTS(besideOld(Setting.of(LONG, DISARMED, SHORT).with(SLOW_LOG), RESTARTS)),
        A_SHORTER_LEASE_AND_SLOW_DATAGRAMS(besideOld(Setting.of(LONG, SHORT).with(SLOW_LOG), SLOW_DATAGRAMS)),
        THREE_CHANGES_WITH_A_FEEDING_HELD_UP(
                besideOld(Setting.of(LONG, SHORT, DISARMED, SHORT).with(SLOW_LOG, HELD_UP), OLD_RELEASE)),
        A_WATCHDOG_TIME_AND_A_SLOW_LOG(
                besideOld(Setting.of(SHORT, LONG_WATCHDOG, SHORT).with(SLOW_LOG, DEVICE))),
        X_RESUMES_WHILE_THE_WATCHDOG_TIME_CHANGES(
                besideOld(Setting.of(SHORT, LONG_WATCHDOG, SHORT).with(RESUMES, DEVICE))),
        X_RESUMES_UNDER_ANOTHER_WATCHDOG_TIME_WITHOUT_A_DEVICE(
                besideOld(Setting.of(SHORT, LONG_WATCHDOG, SHORT).with(RESUMES, SLOW_LOG))),
        DISARMING_WITH_A_DEVICE(besideOld(Setting.of(DISARMED, SHORT, DISARMED).with(SLOW_LOG, HELD_UP, DEVICE))),
        X_RESUMES_WHILE_DISARMING_AND_ARMING(
                besideOld(Setting.of(SHORT, DISARMED, SHORT).with(SLOW_LOG, RESUMES)));

        private final Setting setting;

        Larger(Setting setting) {
            this.setting = setting;
        }
    }

    /** The simpler designs, and the rules without one clause, each in a world that holds without the mistake. */
    private enum Weakened {
        PEERS_ANSWER_PINGS(Assumed.THREE_VOTERS, Mistakes::runsWhilePeersAnswer),
        THE_LOG_IS_DOWN_FOR_PEERS_TOO(Assumed.THREE_VOTERS, Mistakes::runsWhileTheLogIsDownForPeers),
        NO_LATCH(Assumed.THREE_VOTERS, Mistakes::withoutLatch),
        NEW_GUARD_PROMISES_AT_ONCE(Assumed.A_WITNESS_RESTARTS, Mistakes::newGuardPromisesAtOnce),
        MAJORITY_OF_PROMISES(Assumed.FIVE_VOTERS, Mistakes::majorityOfPromises),
        COUNTED_FROM_ARRIVAL(Assumed.DATAGRAMS, Mistakes::countedFromArrival),
        ONLY_THE_STARTER_WAITS(Assumed.DATAGRAMS, Mistakes::onlyTheStarterWaits),
        NEW_INCARNATION_INHERITS_GUESTS(Assumed.X_RESUMES, Mistakes::newIncarnationInheritsGuests),
        CONFIRMED_BY_SENDING(Assumed.THREE_VOTERS, Mistakes::confirmedBySending),
        CONFIRMED_AFTER_RELEASE(Assumed.THREE_VOTERS, Mistakes::confirmedAfterRelease),
        OLD_ACKNOWLEDGEMENT_COUNTS(Assumed.A_WITNESS_RESTARTS, Mistakes::oldAcknowledgementCounts),
        UNARMED_AND_STILL_CONFIRMED(Assumed.A_WITNESS_GOES_BACK, Mistakes::promisesUnarmedAndConfirmedInNewIncarnation),
        BASES_OUTLIVE_THE_GUARD(Assumed.A_WITNESS_RESTARTS, Mistakes::basesOutliveTheGuard),
        REFUSED_HEARTBEAT_PROMISES_NOTHING(Assumed.A_WITNESS_IS_REFUSED, Mistakes::refusedHeartbeatPromisesNothing),
        REFUSED_SUCCESSOR_FORGOTTEN(Assumed.A_WITNESS_IS_REFUSED, Mistakes::refusedSuccessorForgotten),
        OVERTAKEN_HEARTBEAT_RELEASES(Assumed.A_WITNESS_RESUMES, Mistakes::overtakenHeartbeatReleases),
        EXPIRY_NOT_FINAL(Assumed.THREE_VOTERS, Mistakes::expiryNotFinal),
        NON_VOTER_NEEDS_NO_MORE(Assumed.A_NON_VOTER, Mistakes::nonVoterNeedsNoMore),
        NO_MARGIN(Assumed.CLOCKS_DRIFT, Mistakes::withoutMargin),
        NO_WATCHDOG_TERM(Assumed.A_DEVICE, Mistakes::withoutWatchdogTerm),
        NO_DRIFT(Assumed.CLOCKS_DRIFT, Mistakes::withoutDrift),
        DEVICE_FED_TO_THE_END(Assumed.A_DEVICE, Mistakes::deviceFedToTheEnd),
        LONGER_TIMES_AT_ONCE(Assumed.A_LONGER_LEASE, Mistakes::longerTimesAtOnce),
        SHORTER_TIMES_WAIT_FOR_THE_LOG(Assumed.ARMING_WITH_A_SHORTER_LEASE, Mistakes::shorterTimesWaitForTheLog),
        LONGER_PROMISE_KEPT(Assumed.ARMING_WITH_A_SHORTER_LEASE, Mistakes::longerPromiseKept),
        LONGER_LEASE_KEPT(Assumed.ARMING_AND_DISARMING, Mistakes::longerLeaseKept),
        FEEDING_OF_ANY_LENGTH_COUNTS(Assumed.ARMING_AND_DISARMING, Mistakes::feedingOfAnyLengthCounts),
        FIRST_FEEDING_AFTER_A_CHANGE_COUNTS(Assumed.ARMING_AND_DISARMING, Mistakes::firstFeedingAfterAChangeCounts),
        FAR_DEADLINE_WHILE_DISARMED(Assumed.ARMING_AND_DISARMING, Mistakes::farDeadlineWhileDisarmed),
        ARMED_BY_AN_OUTDATED_FEEDING(Assumed.A_LATE_FIRST_FEEDING, Mistakes::armedByAnOutdatedFeeding);

        private final Assumed world;
        private final Supplier<Rules> rules;

        Weakened(Assumed world, Supplier<Rules> rules) {
            this.world = world;
            this.rules = rules;
        }
    }

    @ParameterizedTest
    @EnumSource
    void noNodeIsFencedWhoseGuestCanStillRun(Assumed world) {
        Outcome outcome = explore(world.setting, new Rules());

        assertThat(outcome.trace()).as(outcome.toString()).isEmpty();
        assertThat(outcome.states()).isGreaterThanOrEqualTo(world.states);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    void norIsOneInLargerWorlds(Larger world) {
        Outcome outcome = explore(world.setting, new Rules());

        assertThat(outcome.trace()).as(outcome.toString()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void withoutAnyClauseSomeNodeIs(Weakened rule) {
        Outcome outcome = explore(rule.world.setting, rule.rules.get());

        assertThat(outcome.holds()).as(outcome.toString()).isFalse();
    }

    /** Either clause is enough: a guard promises only while it is armed, or a new incarnation confirms its promises anew. */
    @Test
    void twoClausesCoverForEachOther() {
        for (Rules rules : List.of(Mistakes.promisesUnarmed(), Mistakes.confirmedInNewIncarnation())) {
            Outcome outcome = explore(Assumed.A_WITNESS_GOES_BACK.setting, rules);

            assertThat(outcome.trace()).as(outcome.toString()).isEmpty();
        }
    }

    @Test
    void whatTheRulesTakeForGrantedIsNeeded() {
        assertThat(explore(Setting.of(TINY).with(LATE_KILL).witness().witness(), new Rules())
                        .holds())
                .isFalse();
        assertThat(explore(Setting.of(SHORT).with(DEVICE, LATE_KILL).witness().witness(), new Rules())
                        .holds())
                .isFalse();
        assertThat(explore(Setting.of(TIGHT_WITHOUT_RHO).with(DRIFT).witness().witness(), new Rules())
                        .holds())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rapid", "quick", "fast", "default", "careful"})
    void aNodeThatDiesIsFencedNoLaterThanWithoutPromises(String profile) {
        Timeline.End end = death(Timing.named(profile), new Rules());

        assertThat(end.fenced()).isNotNull().isEqualTo(end.fencedWithoutPromises());
    }

    @Test
    void aLongerLeaseOrALongerPromiseDelaysThatFence() {
        for (Rules rules : List.of(Mistakes.longerLeases(), Mistakes.promiseAsLongAsT())) {
            Timeline.End end = death(Timing.DEFAULT, rules);

            assertThat(end.fenced()).isGreaterThan(end.fencedWithoutPromises());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"THE_LOG_STALLS", "THE_LOG_STALLS_WITH_A_WITNESS_DEAD"})
    void guestsOutliveAStallOfTheLog(Timeline.Trouble stall) {
        for (Timing timing : List.of(Timing.RAPID, Timing.DEFAULT)) {
            assertThat(new Timeline(timing, new Rules()).play(stall, STALL))
                    .isEqualTo(new Timeline.End(null, null, null));
        }
    }

    @Test
    void theyDoNotWithLongerLeasesOrIfAllMustPromise() {
        Timeline.End longer =
                new Timeline(Timing.DEFAULT, Mistakes.longerLeases()).play(Timeline.Trouble.THE_LOG_STALLS, STALL);
        Timeline.End all = new Timeline(Timing.DEFAULT, Mistakes.allMustPromise())
                .play(Timeline.Trouble.THE_LOG_STALLS_WITH_A_WITNESS_DEAD, STALL);

        assertThat(longer.killed()).isEqualTo(Timing.DEFAULT.lease().multipliedBy(3));
        assertThat(all.killed()).isEqualTo(Timing.DEFAULT.lease());
    }

    @Test
    void aNodeThatLosesOnlyTheLogIsFencedUnlessPromisesLastForEver() {
        Timing timing = Timing.DEFAULT;
        Duration limit = PromiseRules.WITHOUT_HEARTBEATS
                .plus(timing.silenceUntilFenced())
                .plus(timing.beat().multipliedBy(3));

        Timeline.End end = new Timeline(timing, new Rules()).play(Timeline.Trouble.X_LOSES_THE_LOG, STALL);
        Timeline.End forEver =
                new Timeline(timing, Mistakes.promisesForEver()).play(Timeline.Trouble.X_LOSES_THE_LOG, STALL);

        assertThat(end.killed()).isGreaterThan(PromiseRules.WITHOUT_HEARTBEATS);
        assertThat(end.fenced()).isBetween(end.killed().plus(timing.wd()).plus(timing.margin()), limit);
        assertThat(forEver.fenced()).isNull();
    }

    /** A witness of release 0.3 promises nothing and always releases, so the fence waits for the other one alone. */
    private static Setting besideOld(Setting setting, Setting.Fault... faults) {
        return setting.witness(faults).witness(OLD_RELEASE);
    }

    private static Timeline.End death(Timing timing, Rules rules) {
        return new Timeline(timing, rules)
                .play(Timeline.Trouble.X_DIES, timing.silenceUntilFenced().multipliedBy(3));
    }

    private static Outcome explore(Setting setting, Rules rules) {
        return Checker.explore(new PromiseModel(setting, rules), MOST_STATES);
    }
}
