package dev.holdfast.heartbeat.incarnation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.KnownBeats;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One incarnation after the other. Each pause between two lasts until the test ends it. */
@Timeout(120)
class AgentTest {

    @TempDir
    private Path folder;

    private final HandTimer timer = new HandTimer();
    private TestNode node;
    private Agent agent;

    @BeforeEach
    void create() {
        node = new TestNode(folder);
        agent = new Agent(node.around, node.guard, timer);
    }

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void r1AfterALapseTheNodeGoesOnAsANewIncarnation() throws Exception {
        startWith(TestNode.SETTINGS);
        node.guard.awaitFeeding();

        node.outliveLease();
        timer.pauses.take();

        assertThat(agent.incarnation()).isEmpty();
        assertThat(agent.takesGuests()).isFalse();
        assertThat(List.of(agent.leaseMargin(), agent.guardMargin())).containsOnly(Duration.ZERO);
        assertThat(node.guard.calls).endsWith("giveUp", "acknowledge", "close");
        timer.resume.release();
        assertThat(awaitIncarnation(2).seq()).isOne();
    }

    @Test
    void thePauseDoublesUpToThirtySecondsAndStartsOverAfterAStableMinute() throws Exception {
        startWith(TestNode.SETTINGS);
        List<Long> seconds = new ArrayList<>();

        for (int k = 1; k <= 9; k++) {
            awaitIncarnation(k);
            timer.nanos += ofSeconds(k == 8 ? 61 : 60).toNanos();
            fence(k);
            seconds.add(timer.pauses.take().toSeconds());
            timer.resume.release();
        }

        assertThat(seconds).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L, 1L, 2L);
    }

    @Test
    void aNodeThatIsNotReadyRetriesSoonAndItsPauseDoesNotGrow() throws Exception {
        agent.start();
        assertThat(timer.pauses.take()).isEqualTo(ofMillis(250));

        put(TestNode.SETTINGS);
        node.guard.refusals.put("status", Refusal.NO_ANSWER);
        timer.resume.release();
        assertThat(timer.pauses.take()).isEqualTo(ofMillis(250));

        node.guard.refusals.clear();
        timer.resume.release();
        awaitIncarnation(1);
        fence(1);
        assertThat(timer.pauses.take()).isEqualTo(ofSeconds(1));
    }

    @Test
    void r1ANodeRefusesTheLogOfAnotherClusterAndWaitsForAnOperator() throws Exception {
        startWith(TestNode.settings(1, "cluster-2", TestNode.SETTINGS.heartbeatTopicId(), Timing.FAST));

        timer.user.get().join();

        assertThat(agent.refusal().orElseThrow()).contains("cluster-1", "cluster-2");
        assertThat(agent.isBroken()).isFalse();
        assertThat(node.guard.calls).isEmpty();
    }

    @Test
    void aNodeThatWasToldAnOldEndOfTheLogJoinsOnceItsHeartbeatIsThere() throws Exception {
        startWithAHeartbeatBeyondTheEnd();

        node.putHeartbeat("a", new Incarnation(1, 1));
        timer.resume.release();

        while (!agent.takesGuests()) {
            node.guard.awaitFeeding();
        }
        assertThat(agent.incarnation()).contains("1.2");
        assertThat(agent.refusal()).isEmpty();
    }

    @Test
    void aNodeWaitsForAnOperatorOnceAnotherRecordHasThePlaceOfItsHeartbeat() throws Exception {
        startWithAHeartbeatBeyondTheEnd();

        node.putHeartbeat("b", new Incarnation(1, 1));
        timer.resume.release();
        timer.user.get().join();

        assertThat(agent.refusal().orElseThrow()).contains("the log went back");
        assertThat(agent.isBroken()).isFalse();
        assertThat(node.guard.calls).doesNotContain("begin");
    }

    @Test
    void anAgentWhoseThreadEndsUnaskedIsBroken() throws Exception {
        agent.start();
        timer.pauses.take();
        assertThat(agent.isBroken()).isFalse();

        timer.user.get().interrupt();
        timer.user.get().join();

        assertThat(agent.isBroken()).isTrue();
    }

    @Test
    void r7AFenceThatIsDecidedWhileTheIncarnationBeginsIsNotMissed() throws Exception {
        node.guard.onCall = call -> {
            if (call.equals("begin")) {
                fence(1);
            }
        };

        startWith(TestNode.SETTINGS);

        assertThat(node.log.await(Lapsed.class, any -> true).detail()).contains("silent for 11 s");
    }

    @Test
    void r5AnOrderlyStopEndsTheGuestsDisarmsAndBeginsNoOtherIncarnation() throws Exception {
        startWith(TestNode.SETTINGS);
        while (!agent.takesGuests()) {
            node.guard.awaitFeeding();
        }
        assertThat(agent.incarnation()).contains("1.1");
        assertThat(agent.leaseMargin()).isEqualTo(Timing.FAST.lease());

        agent.stop("asked");
        timer.user.get().join();

        assertThat(node.guard.calls)
                .containsSubsequence("endGuests", "disarm", "close")
                .containsOnlyOnce("begin");
        assertThat(node.log.all(Lapsed.class)).extracting(Lapsed::reason).containsOnly(Lapsed.Reason.STOPPED);
        assertThat(agent.isBroken()).isFalse();
    }

    private void startWithAHeartbeatBeyondTheEnd() throws IOException, InterruptedException {
        Incarnation first = new Incarnation(1, 1);
        node.file(TestNode.BOOT, first);
        new BeatsFile(folder).write(KnownBeats.NONE.with("a", new KnownBeat(first, 1, 0)));

        startWith(TestNode.SETTINGS);

        assertThat(timer.pauses.take()).isEqualTo(ofSeconds(1));
        assertThat(agent.refusal().orElseThrow()).contains("the log went back");
        assertThat(node.guard.calls).doesNotContain("begin");
    }

    private void startWith(ClusterSettings settings) {
        put(settings);
        agent.start();
    }

    private void put(ClusterSettings settings) {
        node.log.put(TopicCatalogue.CLUSTER_SETTINGS, "settings", settings);
    }

    /** The agent reads it only once that incarnation has fully begun. */
    private void fence(int k) {
        NodeFenced fence = new NodeFenced("a", new Incarnation(1, k), "silent for 11 s");
        Cause cause = new Cause(Rule.R6_SILENCE, new Position("node.heartbeats", 7), 7, List.of());
        node.log.put(TopicCatalogue.CLUSTER_EVENTS, fence.entity(), new Decision(k, cause, fence));
    }

    private Heartbeat awaitIncarnation(int k) throws InterruptedException {
        return node.log.await(Heartbeat.class, beat -> beat.incarnation().equals(new Incarnation(1, k)));
    }

    private static final class HandTimer implements Agent.Timer {

        private final BlockingQueue<Duration> pauses = new LinkedBlockingQueue<>();
        private final Semaphore resume = new Semaphore(0);
        /** The agent's thread. */
        private final CompletableFuture<Thread> user = new CompletableFuture<>();

        private volatile long nanos;

        @Override
        public long nanos() {
            user.complete(Thread.currentThread());
            return nanos;
        }

        @Override
        public void sleep(Duration pause) throws InterruptedException {
            pauses.add(pause);
            resume.acquire();
        }
    }
}
