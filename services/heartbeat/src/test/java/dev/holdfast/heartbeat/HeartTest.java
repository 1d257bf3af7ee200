package dev.holdfast.heartbeat;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.holdfast.core.agent.Pulse;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.Watchdog;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rules R2 to R5, tick by tick, with a lease of 7 s and a watchdog of 3 s. No thread runs. */
class HeartTest {

    private static final Codecs CODECS = Codecs.derivingIds();
    private static final Incarnation INCARNATION = new Incarnation(4, 2);

    private final MockProducer<byte[], byte[]> log =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final SeenBeats seen = new SeenBeats();
    private final Guard guard = new Guard();
    private final News news = new News();
    private ClockReading now = new ClockReading(0, 0);
    private Supplier<Map<String, Long>> running = Map::of;
    private Path hangingDisk;
    private final Heart heart = new Heart(
            new Pulse("a", "topic-1", INCARNATION, "boot-1", "process", 1),
            Timing.FAST,
            LeaseClock.startingNow(() -> now),
            WitnessClock.startingAt(now, () -> now),
            seen,
            () -> running.get(),
            () -> null,
            () -> null,
            () -> Optional.ofNullable(hangingDisk),
            new TopicWriter<>(
                    TopicCatalogue.NODE_HEARTBEATS,
                    log,
                    new RecordEncoder(
                            CODECS, new Source("test", "a", "heartbeat"), InstantSource.fixed(Instant.EPOCH))),
            guard,
            news);

    @AfterEach
    void close() {
        heart.close();
    }

    @Test
    void r2AHeartbeatQuotesWhatWasReadAcknowledgedAndRunningBeforeItWasSent() {
        beatAndAcknowledge();
        beatAndAcknowledge();
        Incarnation other = new Incarnation(9, 1);
        seen.read(
                new Heartbeat(
                        "b",
                        "topic-1",
                        other,
                        "boot-9",
                        31,
                        Map.of(),
                        0,
                        -1,
                        ofSeconds(1),
                        ofSeconds(7),
                        ofSeconds(3),
                        "process",
                        1,
                        Map.of(),
                        null,
                        null,
                        null),
                77,
                ofMillis(200));
        running = () -> Map.of("db", 5L);
        pass(ofMillis(500));

        heart.beat();

        assertThat(lastHeartbeat())
                .isEqualTo(new Heartbeat(
                        "a",
                        "topic-1",
                        INCARNATION,
                        "boot-1",
                        3,
                        Map.of("b", new Heartbeat.Seen(other, 31, 77, ofMillis(200))),
                        2,
                        1,
                        ofMillis(500),
                        ofSeconds(7),
                        ofSeconds(3),
                        "process",
                        1,
                        Map.of("db", 5L),
                        null,
                        null,
                        null));
    }

    @Test
    void r2NoHeartbeatIsSentWhileItIsUnknownWhichGuestsRun() {
        running = () -> {
            throw new IllegalStateException("no answer");
        };

        assertThatIllegalStateException().isThrownBy(heart::beat);

        assertThat(log.history()).isEmpty();
    }

    @Test
    void r2NoHeartbeatIsSentOnceTheLeaseIsOver() {
        beatAndAcknowledge();
        pass(ofSeconds(7));

        heart.beat();

        assertThat(log.history()).hasSize(1);
        assertThat(news.lapses).containsExactly(Lapsed.Reason.LEASE_EXPIRED);
    }

    @Test
    void r2AfterALapseNothingIsSentOrFedAndTheLapseIsReportedOnce() {
        holdLeaseAndArm();

        heart.lapse(Lapsed.Reason.GUARD_LOST, "gone");
        heart.beat();
        heart.feed();

        assertThat(log.history()).hasSize(1);
        assertThat(guard.calls).hasSize(1);
        assertThat(news.lapses).containsExactly(Lapsed.Reason.GUARD_LOST);
        assertThat(heart.mayStartGuests()).isFalse();
        assertThat(List.of(heart.leaseMargin(), heart.guardMargin())).containsOnly(Duration.ZERO);
    }

    @Test
    void r2HeartbeatsPauseWhileTheDiskHangsAndResumeWhenItAnswers() {
        beatAndAcknowledge();
        hangingDisk = Path.of("volumes");

        heart.beat();
        assertThat(log.history()).hasSize(1);

        hangingDisk = null;
        heart.beat();
        assertThat(log.history()).hasSize(2);
    }

    @Test
    void r3TheLeaseEndsOnTimeWhileTheDiskHangs() {
        holdLeaseAndArm();
        hangingDisk = Path.of("volumes");
        pass(ofSeconds(7));

        heart.feed();

        assertThat(news.lapses).containsExactly(Lapsed.Reason.LEASE_EXPIRED);
    }

    @Test
    void r3TheLeaseCountsFromTheSendingAndNotFromTheAcknowledgement() {
        heart.beat();
        pass(ofSeconds(2));

        log.completeNext();

        assertThat(news.acknowledgements).containsExactly(ofSeconds(2));
        assertThat(heart.leaseMargin()).isEqualTo(ofSeconds(5));
        pass(ofSeconds(5).minusNanos(1));
        assertThat(heart.holdsLease()).isTrue();
        pass(Duration.ofNanos(1));
        assertThat(heart.holdsLease()).isFalse();
    }

    @Test
    void r3AnAcknowledgementRenewsFromItsOwnHeartbeatAndNotFromALaterOne() {
        heart.beat();
        pass(ofSeconds(1));
        heart.beat();

        log.completeNext();
        assertThat(heart.leaseMargin()).isEqualTo(ofSeconds(6));

        log.completeNext();
        assertThat(heart.leaseMargin()).isEqualTo(ofSeconds(7));
    }

    @Test
    void r3AnAcknowledgementAfterTheEndOfTheLeaseRenewsNothing() {
        beatAndAcknowledge();
        pass(ofSeconds(6));
        heart.beat();
        pass(ofSeconds(1));

        log.completeNext();
        heart.feed();

        assertThat(heart.holdsLease()).isFalse();
        assertThat(guard.calls).isEmpty();
        assertThat(news.lapses).containsExactly(Lapsed.Reason.LEASE_EXPIRED);
    }

    @Test
    void r3AHeartbeatThatTheLogDidNotTakeGrantsNothing() {
        heart.beat();

        log.errorNext(new TimeoutException("no leader"));

        assertThat(heart.holdsLease()).isFalse();
        assertThat(heart.newestAcknowledged()).isEmpty();
        assertThat(news.acknowledgements).isEmpty();
    }

    @Test
    void r4ASuspendOfTheMachineEndsTheLease() {
        holdLeaseAndArm();
        now = new ClockReading(now.bootNanos() + ofSeconds(1).toNanos(), now.rawNanos());

        heart.beat();

        assertThat(log.history()).hasSize(1);
        assertThat(news.lapses).containsExactly(Lapsed.Reason.SUSPENDED);
    }

    @Test
    void r5TheGuardIsNotArmedBeforeTheLeaseIsGranted() {
        heart.beat();

        heart.feed();

        assertThat(guard.calls).isEmpty();
        assertThat(heart.mayStartGuests()).isFalse();
    }

    @Test
    void r5TheGuardIsArmedOnceAndThenFedWithWhatIsLeftOfTheLease() {
        holdLeaseAndArm();
        pass(ofSeconds(1));

        heart.feed();

        assertThat(guard.calls)
                .containsExactly(
                        new Call("arm", ofSeconds(7), ofSeconds(3)), new Call("feed", ofSeconds(6), ofSeconds(3)));
        assertThat(news.armings).isOne();
        assertThat(heart.mayStartGuests()).isTrue();
    }

    @Test
    void r5TheGuardIsFedOnlyWhileTheLeaseOutlivesTheWatchdog() {
        holdLeaseAndArm();

        pass(ofSeconds(4).minusNanos(1));
        heart.feed();
        assertThat(guard.calls).hasSize(2);

        pass(Duration.ofNanos(1));
        heart.feed();
        assertThat(guard.calls).hasSize(2);
    }

    @Test
    void r5NoGuestMayStartUntilTheGuardHasAcceptedTheArming() {
        beatAndAcknowledge();
        guard.refusal = Refusal.GUESTS_ALIVE;

        heart.feed();
        assertThat(heart.mayStartGuests()).isFalse();

        guard.refusal = null;
        heart.feed();
        assertThat(guard.calls).extracting(Call::name).containsExactly("arm", "arm");
        assertThat(heart.mayStartGuests()).isTrue();
    }

    @Test
    void r5AFeedingThatIsRefusedBecauseRecoveryIsSilentProlongsNothing() {
        holdLeaseAndArm();
        pass(ofSeconds(1));
        guard.refusal = Refusal.RECOVERY_SILENT;

        heart.feed();
        heart.feed();

        assertThat(heart.guardMargin()).isEqualTo(ofSeconds(2));
        assertThat(guard.calls).extracting(Call::name).containsExactly("arm", "feed", "feed");
    }

    @Test
    void aShorterWatchdogIsNamedOnlyAfterTheGuardHasAcceptedIt() {
        holdLeaseAndArm();
        Timing shorter =
                new Timing("short", ofMillis(500), ofSeconds(7), ofSeconds(2), ofMillis(500), ofSeconds(1), 0.001);
        heart.take(2, shorter);

        guard.refusal = Refusal.NO_ANSWER;
        heart.feed();
        heart.beat();
        assertThat(lastHeartbeat().wd()).isEqualTo(ofSeconds(3));

        guard.refusal = null;
        heart.feed();
        heart.beat();
        assertThat(lastHeartbeat().wd()).isEqualTo(ofSeconds(2));
    }

    private void pass(Duration time) {
        now = new ClockReading(now.bootNanos() + time.toNanos(), now.rawNanos() + time.toNanos());
    }

    private void beatAndAcknowledge() {
        heart.beat();
        log.completeNext();
    }

    private void holdLeaseAndArm() {
        beatAndAcknowledge();
        heart.feed();
    }

    private Heartbeat lastHeartbeat() {
        ProducerRecord<byte[], byte[]> sent = log.history().getLast();
        Received read = new RecordDecoder(CODECS)
                .decode(new ConsumerRecord<>(
                        sent.topic(),
                        0,
                        0,
                        0L,
                        TimestampType.CREATE_TIME,
                        0,
                        0,
                        sent.key(),
                        sent.value(),
                        sent.headers(),
                        Optional.empty()));
        return (Heartbeat) ((Received.Message) read).body();
    }

    private record Call(String name, Duration leaseLeft, Duration wd) {}

    private static final class Guard implements Watchdog {

        private final List<Call> calls = new ArrayList<>();
        private Refusal refusal;

        @Override
        public Answer<Duration> arm(Incarnation incarnation, TimeLeft lease, Duration wd) {
            return answer(new Call("arm", lease.remaining(), wd));
        }

        @Override
        public Answer<Duration> feed(Incarnation incarnation, TimeLeft lease, Duration wd) {
            return answer(new Call("feed", lease.remaining(), wd));
        }

        private Answer<Duration> answer(Call call) {
            calls.add(call);
            return refusal == null ? new Answer.Given<>(call.wd()) : new Answer.Refused<>(refusal, "refused");
        }
    }

    private static final class News implements Heart.Listener {

        private final List<Duration> acknowledgements = new ArrayList<>();
        private final List<Lapsed.Reason> lapses = new ArrayList<>();
        private int armings;

        @Override
        public void armed() {
            armings++;
        }

        @Override
        public void acknowledged(Duration took) {
            acknowledgements.add(took);
        }

        @Override
        public void lapsed(Lapsed.Reason reason, String detail) {
            lapses.add(reason);
        }
    }
}
