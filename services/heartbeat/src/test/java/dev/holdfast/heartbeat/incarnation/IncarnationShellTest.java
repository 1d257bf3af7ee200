package dev.holdfast.heartbeat.incarnation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.guard.WatchdogTrial;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.KnownBeats;
import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How one incarnation begins and ends. Its threads run, but no lease ends unless a test moves the clocks. */
@NullMarked
@Timeout(120)
class IncarnationShellTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final WatchdogDevice DEVICE =
            new WatchdogDevice("timer", List.of(Duration.ofSeconds(4), Duration.ofSeconds(8)));

    @TempDir
    private Path folder;

    private TestNode node;
    private IncarnationShell shell;

    @BeforeEach
    void connect() throws IOException {
        node = new TestNode(folder);
        shell = new IncarnationShell(node.around, TestNode.SETTINGS, node.guard);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void r1TheIncarnationIsOnDiskAndKnownToTheGuardBeforeItsFirstHeartbeat() throws Exception {
        List<Object> atBegin = new ArrayList<>();
        node.guard.onCall = call -> {
            if (call.equals("begin")) {
                atBegin.addAll(List.of(node.filed(), node.log.all(Heartbeat.class)));
            }
        };

        shell.begin();

        assertThat(atBegin).containsExactly(Optional.of(FIRST), List.of());
        assertThat(node.log.await(Heartbeat.class, any -> true).incarnation()).isEqualTo(FIRST);
        assertThat(node.guard.present.orders())
                .containsOnlyKeys(TopicCatalogue.GUEST_COMMANDS.name(), TopicCatalogue.REPLICA_COMMANDS.name());
    }

    @Test
    void r1NothingIsFiledUntilTheGuardHasProvenAllEarlierGuestsDead() throws Exception {
        node.guard.statuses.addAll(List.of(
                MemoryGuard.status(GuardStatus.State.ARMED, 0), MemoryGuard.status(GuardStatus.State.KILLING, 0),
                MemoryGuard.status(GuardStatus.State.EXPIRED, 1), MemoryGuard.status(GuardStatus.State.EXPIRED, 0)));
        List<String> steps = new ArrayList<>();
        node.guard.onCall = call -> steps.add(call + (node.filed().isPresent() ? ", filed" : ""));

        shell.begin();

        assertThat(steps).containsExactly("status", "status", "status", "status", "begin, filed");
    }

    @ParameterizedTest
    @CsvSource({"boot-1, 3.3", "boot-0, 4.1"})
    void r1ARestartCountsKUpAndARebootTheBootCounter(String filedIn, String next) throws Exception {
        node.file(filedIn, new Incarnation(3, 2));
        node.putHeartbeat("a", new Incarnation(3, 2));
        node.putHeartbeat("b", new Incarnation(9, 9));

        shell.begin();

        assertThat(shell.current()).hasToString(next);
        assertThat(node.filed()).contains(shell.current());
    }

    @Test
    void anIncarnationThatTheGuardStillHoldsIsResumedWithItsNumbersAndItsGuests() throws Exception {
        node.guard.waiting =
                new Reply.Resumed(new PresentIncarnation(FIRST, SystemClock.INSTANCE.read(), Map.of()), 40);
        node.guard.statuses.add(MemoryGuard.status(GuardStatus.State.ARMED, 1));
        node.guard.running = Map.of("db", 7L);

        shell.begin();

        Heartbeat first = node.log.await(Heartbeat.class, any -> true);
        assertThat(List.of(first.incarnation(), first.seq(), first.running()))
                .containsExactly(FIRST, 41L, Map.of("db", 7L));
        assertThat(node.guard.notices.take().seq()).isEqualTo(41);
        assertThat(node.guard.calls).doesNotContain("begin");
        assertThat(node.filed()).isEmpty();
    }

    @Test
    void aGuardOfRelease03IsRefusedWithItsRemedy() {
        node.guard.refusals.put("resume", Refusal.INVALID);

        assertThatThrownBy(shell::begin)
                .isInstanceOf(Refused.class)
                .hasMessageContaining("Stop and start the whole node");
    }

    @Test
    void aHeartbeatThatIsSentAgainDoesNotBringBackTheKeyOfADeadGuard() throws Exception {
        shell.begin();
        node.putHeartbeat("b", new Incarnation(1, 2), "present");
        assertThat(node.guard.keys.take()).isEqualTo("present");

        node.putHeartbeat("b", FIRST, "dead");
        node.putHeartbeat("c", FIRST, "another");

        assertThat(node.guard.keys.take()).isEqualTo("another");
    }

    @Test
    void v7TheGuardIsToldWhoGetsNoPromises() throws Exception {
        shell.begin();
        assertThat(node.guard.peers.take().refused()).isEmpty();

        shell.refusePromises("b", true);

        assertThat(node.guard.peers.take().refused()).containsExactly("b");
    }

    @Test
    void r1ANodeThatTheLogKnowsDoesNotBeginWithoutItsIncarnationFile() {
        node.putHeartbeat("a", new Incarnation(3, 2));

        assertThatThrownBy(shell::begin).isInstanceOf(Refused.class).hasMessageContaining("3.2");

        assertThat(node.filed()).isEmpty();
        assertThat(node.guard.calls).isEmpty();
    }

    @Test
    void r1ADamagedIncarnationFileDoesNotCountAsAMissingOne() throws IOException {
        Files.writeString(folder.resolve("incarnation"), "bootId=boot-1\n");

        assertThatIOException().isThrownBy(shell::begin).withMessageContaining("damaged");

        assertThat(node.guard.calls).isEmpty();
    }

    @Test
    void r1ANodeDoesNotBeginOnAnotherHeartbeatTopic() throws IOException {
        shell.close();
        shell = new IncarnationShell(
                node.around, TestNode.settings(1, "cluster-1", "topic-0", Timing.FAST), node.guard);

        assertThatThrownBy(shell::begin).isInstanceOf(Refused.class).hasMessageContaining("topic-0");

        assertThat(node.filed()).isEmpty();
    }

    @Test
    void r1ANodeWhoseDiskIsOlderThanTheLogJoinsAnew() throws IOException {
        node.file(TestNode.BOOT, new Incarnation(3, 1));
        node.putHeartbeat("a", new Incarnation(3, 2));

        assertThatIOException().isThrownBy(shell::begin);

        assertThat(JoinAnew.isPending(folder)).isTrue();
        assertThat(node.guard.calls).isEmpty();
    }

    @Test
    void r1ANodeDoesNotBeginOnALogThatLostItsHeartbeats() throws IOException {
        node.file(TestNode.BOOT, FIRST);
        new BeatsFile(folder).write(KnownBeats.NONE.with("a", new KnownBeat(FIRST, 40, 90)));

        assertThatThrownBy(shell::begin).isInstanceOf(Refused.class);

        assertThat(JoinAnew.isPending(folder)).isFalse();
        assertThat(node.guard.calls).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"status, NO_ANSWER", "begin, ALREADY_ARMED"})
    void r1NoHeartbeatIsSentIfTheGuardRefuses(String call, Refusal refusal) {
        node.guard.refusals.put(call, refusal);

        assertThatIOException().isThrownBy(shell::begin);

        assertThat(node.log.all(Heartbeat.class)).isEmpty();
    }

    @Test
    void r2HeartbeatsNameTheGuardsGuestsAndQuoteOnlyOtherNodesOfTheCluster() throws Exception {
        node.guard.running = Map.of("db", 7L);
        node.guard.roles = new NodeRoles(true, false, true, true);
        shell.begin();

        node.putHeartbeat("stranger", FIRST);
        node.putHeartbeat("b", FIRST);

        Heartbeat quoting = node.log.await(Heartbeat.class, beat -> beat.seen().containsKey("b"));
        assertThat(quoting.seen()).containsOnlyKeys("b");
        assertThat(quoting.running()).isEqualTo(Map.of("db", 7L));
        assertThat(quoting.roles()).isEqualTo(new NodeRoles(true, false, true, true));
    }

    @Test
    void r3ALapseHasTheGuardKillTheGuestsBeforeItIsWrittenToTheLog() throws Exception {
        beginAndArm();
        List<String> steps = new ArrayList<>();
        node.guard.onCall =
                call -> steps.add(call + " after " + node.log.all(Lapsed.class).size() + " records");

        node.outliveLease();

        assertThat(shell.awaitEnd().reason()).isEqualTo(Lapsed.Reason.LEASE_EXPIRED);
        assertThat(steps).containsExactly("giveUp after 0 records", "acknowledge after 0 records");
        assertThat(node.log.all(Lapsed.class)).extracting(Lapsed::reason).containsExactly(Lapsed.Reason.LEASE_EXPIRED);
    }

    @Test
    void r3ALapseWhileTheIncarnationBeginsEndsItLikeAnyOther() throws Exception {
        node.guard.onCall = call -> {
            if (call.equals("begin")) {
                node.guard.listener.connectionLost("killed");
            }
        };

        shell.begin();

        assertEnded(Lapsed.Reason.GUARD_LOST);
        assertThat(node.guard.calls).endsWith("giveUp", "acknowledge");
        assertThat(node.log.all(Heartbeat.class)).isEmpty();
        assertThat(node.log.all(Lapsed.class)).hasSize(1);
    }

    @Test
    void r5TheExpiryOfTheGuardEndsTheIncarnation() throws Exception {
        beginAndArm();

        node.guard.listener.expiring(new Reply.Expiring(FIRST, Lapse.GUARD_ENDING, "asked to terminate"));

        assertEnded(Lapsed.Reason.GUARD_EXPIRED);
    }

    @Test
    void r5TheLossOfTheGuardEndsTheIncarnation() throws Exception {
        beginAndArm();

        node.guard.listener.connectionLost("killed");

        assertEnded(Lapsed.Reason.GUARD_LOST);
    }

    @Test
    void r7OnlyTheFenceOfThisIncarnationEndsItsLease() throws Exception {
        node.file(TestNode.BOOT, FIRST);
        beginAndArm();

        shell.fenced(new NodeFenced("a", FIRST, "silent"));
        assertThat(shell.sender().mayStartGuests()).isTrue();

        shell.fenced(new NodeFenced("a", shell.current(), "silent"));
        assertEnded(Lapsed.Reason.LEASE_EXPIRED);
    }

    @ParameterizedTest
    @CsvSource({", 1", "NOT_ARMED, 1", "GUESTS_ALIVE, 0", "NO_ANSWER, 0"})
    void r5AStopIsWrittenAsOrderlyOnlyIfTheGuardIsDisarmed(Refusal disarming, int records) throws Exception {
        shell.begin();
        if (disarming != null) {
            node.guard.refusals.put("disarm", disarming);
        }

        shell.stop("asked");
        shell.awaitEnd();

        assertThat(node.guard.calls).endsWith("endGuests", "disarm", "giveUp", "acknowledge");
        assertThat(node.log.all(Lapsed.class)).hasSize(records).allMatch(end -> end.reason() == Lapsed.Reason.STOPPED);
    }

    @Test
    void r7AStopThatMeetsTheNodesOwnFenceStillHasTheGuestsKilled() throws Exception {
        beginAndArm();
        shell.fenced(new NodeFenced("a", shell.current(), "silent"));

        shell.stop("asked");

        assertThat(node.guard.calls).endsWith("giveUp", "acknowledge");
    }

    @Test
    void newSettingsAreAppliedOnlyIfTheyAreOfThisCluster() throws Exception {
        String topicId = TestNode.SETTINGS.heartbeatTopicId();
        shell.begin();

        shell.take(TestNode.settings(3, "cluster-2", topicId, Timing.CAREFUL));
        shell.take(TestNode.settings(2, "cluster-1", topicId, Timing.DEFAULT));

        assertThat(node.log
                        .await(Heartbeat.class, beat -> beat.settingsVersion() > 1)
                        .lease())
                .isEqualTo(Timing.DEFAULT.lease());
    }

    @Test
    void heartbeatsNameTheDeviceAndItsTimeoutAlsoUnderNewSettings() throws Exception {
        node.guard.device = DEVICE;
        shell.begin();
        Heartbeat first = node.log.await(Heartbeat.class, any -> true);

        shell.take(TestNode.settings(2, "cluster-1", TestNode.SETTINGS.heartbeatTopicId(), Timing.DEFAULT));

        assertThat(first.guardKind()).isEqualTo("timer");
        assertThat(first.wd()).hasSeconds(4);
        assertThat(first.lease()).hasSeconds(8);
        assertThat(node.log
                        .await(Heartbeat.class, beat -> beat.settingsVersion() > 1)
                        .wd())
                .hasSeconds(8);
    }

    @Test
    void noHeartbeatIsSentWithARefusedDevice() {
        node.guard.device = DEVICE;
        node.guard.refusals.put("device", Refusal.INVALID);

        assertThatIOException().isThrownBy(shell::begin).withMessageContaining("watchdog device");

        assertThat(node.log.all(Heartbeat.class)).isEmpty();
    }

    @Test
    void onlyTheOrderForThisIncarnationStopsTheFeedingOfTheDevice() throws Exception {
        node.guard.device = DEVICE;
        beginAndArm();

        shell.watchdog(trial(FIRST, false));
        shell.watchdog(trial(new Incarnation(1, 2), true));
        assertThat(node.guard.calls).doesNotContain("beginTest");

        shell.watchdog(trial(FIRST, true));
        long unfed = node.log
                .await(Heartbeat.class, beat -> beat.guardKind().equals("timer, not fed"))
                .seq();
        shell.watchdog(new WatchdogEvent.WatchdogJudged("a", "command-1", null, "over"));

        node.log.await(
                Heartbeat.class, beat -> beat.seq() > unfed && beat.guardKind().equals("timer"));
        assertThat(node.guard.calls).endsWith("beginTest", "endTest");
    }

    private static WatchdogEvent trial(Incarnation of, boolean ordered) {
        return new WatchdogEvent.WatchdogTestBegun(
                "a", new WatchdogTrial("command-1", "timer", of, true, ordered, Duration.ZERO, null));
    }

    private void beginAndArm() throws Exception {
        shell.begin();
        node.guard.awaitFeeding();
        assertThat(shell.sender().mayStartGuests()).isTrue();
    }

    private void assertEnded(Lapsed.Reason reason) throws Exception {
        assertThat(shell.sender().mayStartGuests()).isFalse();
        assertThat(shell.awaitEnd().reason()).isEqualTo(reason);
    }
}
