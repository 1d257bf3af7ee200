package dev.holdfast.core.promise;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules V3 and R5 for a guard that holds the lease. */
class GuardLeaseTest {
    private static final Timing TIMING = Timing.DEFAULT;
    private static final Duration HOLD = TIMING.lease().minus(TIMING.beat());
    private static final Incarnation INCARNATION = new Incarnation(1, 1);

    private GuardLease lease = GuardLease.first(notice(1, 0, TIMING)).fed(TIMING.lease(), TIMING.wd(), ZERO);

    private static HeartbeatNotice notice(long seq, long acked, Timing timing) {
        return new HeartbeatNotice(seq, acked, timing.lease(), PromiseTimes.of(timing));
    }

    private void promise(String voter, int sentAtSeconds) {
        lease = lease.promised(voter, lease.ask(INCARNATION, ofSeconds(sentAtSeconds), ZERO, ServicesState.RUNNING));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2", "4, 3", "6, 5"})
    void anyTwoWitnessesIncludeOneThatPromised(int otherVoters, int needed) {
        assertThat(GuardLease.promisesNeeded(otherVoters)).isEqualTo(needed);
    }

    @Test
    void theLeaseEndsWithTheLastOfTheNeededPromisesCountedFromTheAsk() {
        promise("b", 30);
        promise("c", 20);
        promise("d", 10);
        promise("b", 5);

        assertThat(lease.end(1)).isEqualTo(HOLD.plusSeconds(30));
        assertThat(lease.end(3)).isEqualTo(HOLD.plusSeconds(10));
        assertThat(lease.end(4)).isEqualTo(TIMING.lease());
    }

    @Test
    void longerTimesAreAskedForOnlyOnceTheLogHasThem() {
        lease = lease.beforeHeartbeat(notice(2, 1, Timing.CAREFUL), ZERO);
        assertThat(lease.times()).isEqualTo(PromiseTimes.of(TIMING));

        lease = lease.beforeHeartbeat(notice(3, 2, Timing.CAREFUL), ZERO);
        assertThat(lease.times()).isEqualTo(PromiseTimes.of(Timing.CAREFUL));
    }

    /** If the services end after that feeding, no further heartbeat tells the guard that it may ask for longer times. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongerWatchdogTimeWaitsForTheLongerPromises(boolean hasDevice) {
        Timing before = Timing.RAPID;
        lease = GuardLease.first(notice(1, 0, before)).fed(before.lease(), before.wd(), ZERO);
        lease = lease.beforeHeartbeat(notice(2, 1, TIMING), ZERO).fed(TIMING.lease(), TIMING.wd(), ZERO);

        promise("b", 30);
        assertThat(lease.renewal(1, hasDevice, ofSeconds(30)))
                .hasValueSatisfying(armed -> assertThat(armed.deadline()).isGreaterThan(ofSeconds(30)));

        lease = lease.beforeHeartbeat(notice(3, 2, TIMING), ofSeconds(30))
                .fed(TIMING.lease(), TIMING.wd(), ofSeconds(30));
        assertThat(lease.wd()).isEqualTo(TIMING.wd());
    }

    /** The timing became shorter while the services were away. They cannot feed before their first heartbeat. */
    @Test
    void servicesThatResumeUnderAShorterTimingEndNoLease() {
        promise("b", 30);

        lease = lease.beforeHeartbeat(notice(2, 0, Timing.RAPID), ofSeconds(30));

        assertThat(lease.renewal(1, false, ofSeconds(30)).map(GuardLease.Renewal::deadline))
                .contains(Timing.RAPID.lease().minus(Timing.RAPID.beat()).plusSeconds(30));
        assertThat(lease.renewal(1, true, ofSeconds(30)))
                .as("a device keeps its deadline")
                .isEmpty();
    }

    @Test
    void armingGivesTheLongLeaseUpEvenIfAFeedingWithItComesLate() {
        Timing disarmed = TIMING.withLease(Disarming.LEASE);
        lease = lease.beforeHeartbeat(notice(2, 1, disarmed), ZERO).fed(Disarming.LEASE, TIMING.wd(), ZERO);
        assertThat(lease.end(1)).as("the first feeding after a change").isEqualTo(TIMING.lease());

        lease = lease.fed(Disarming.LEASE, TIMING.wd(), ZERO);
        assertThat(lease.end(1)).isEqualTo(Disarming.LEASE);

        lease = lease.beforeHeartbeat(notice(3, 2, TIMING), ofSeconds(60))
                .fed(Disarming.LEASE.minusSeconds(61), TIMING.wd(), ofSeconds(61));

        assertThat(lease.end(1)).isEqualTo(TIMING.lease().plusSeconds(60));
    }

    @Test
    void aDeviceIsFedOnlyWhileTheLeaseOutlivesItsTimer() {
        Duration last = TIMING.lease().minus(TIMING.wd());

        assertThat(lease.renewal(1, true, last.minusNanos(1))).isPresent();
        assertThat(lease.renewal(1, true, last)).isEmpty();
        assertThat(lease.renewal(1, false, last).map(GuardLease.Renewal::deadline))
                .contains(TIMING.lease());
    }
}
