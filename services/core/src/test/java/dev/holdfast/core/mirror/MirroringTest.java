package dev.holdfast.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.mirror.MirrorFacts.Handover;
import dev.holdfast.core.mirror.MirrorFacts.LinkStatus;
import dev.holdfast.core.mirror.MirrorFacts.Machine;
import dev.holdfast.core.mirror.MirrorFacts.Role;
import dev.holdfast.core.mirror.MirrorFacts.Volume;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MirroringTest {
    private static final MirrorAction RELEASE = new MirrorAction.Release();
    private static final LinkStatus STOPPING = new LinkStatus(null, true, null, 0, Delivery.ARRIVED);

    /** Each reason for which a mirror ends. */
    enum Trouble {
        LINK_FAILS(owner -> owner.link = LinkStatus.failed("no answer")),
        NODE_STOPS(owner -> {
            owner.replicated = Set.of(owner.node());
            owner.link = STOPPING;
        }),
        DISKS_CHANGE(owner -> owner.machine = new Machine(true, true, true, false)),
        SERVICES_RESTART(owner -> owner.here = new MirrorFacts.Here(false, true)),
        NODE_UNFIT(owner -> {
            owner.replicated = Set.of(owner.node());
            owner.cluster.ask(new OperatorCommand.ShutdownNode(owner.node(), ShutdownPolicy.MIGRATE, false));
        });

        private final Consumer<MirrorOwner> strike;

        Trouble(Consumer<MirrorOwner> strike) {
            this.strike = strike;
        }
    }

    @Test
    void aMirrorIsInSyncOnlyWithASnapshotThatFollowsItsCut() {
        MirrorOwner owner = MirrorOwner.started();

        assertThat(owner.look(4))
                .extracting(action -> action.getClass().getSimpleName())
                .containsExactly("StartSnapshots", "Connect", "Report", "TakeSnapshot");
        owner.link = new LinkStatus(null, false, null, 0, Delivery.SENDING);

        assertThat(owner.look(3)).isEmpty();
        assertThat(owner.cluster.db().mirror().stage()).isEqualTo(Mirror.Stage.SYNCING);
    }

    @Test
    void withoutAReplicaThereIsNoMirrorAndThatIsSaidOnce() {
        MirrorOwner owner = MirrorOwner.started();
        owner.replicated = Set.of();

        assertThat(owner.look(5))
                .filteredOn(MirrorAction.Report.class::isInstance)
                .hasSize(1);
        assertThat(owner.cluster.db().mirror().reason()).contains("waits for a replica");
    }

    @ParameterizedTest
    @EnumSource
    void writesWaitUntilTheLogShowsTheEnd(Trouble trouble) {
        MirrorOwner owner = MirrorOwner.inSync();
        trouble.strike.accept(owner);
        owner.isHeard = false;

        assertThat(owner.look(3)).doesNotContain(RELEASE);
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.Ending());

        owner.isHeard = true;
        owner.pass(11);
        assertThat(owner.look(2)).containsExactly(new MirrorAction.Report(owner.duty.lastReport()), RELEASE);
    }

    @Test
    void aSilentLogLeavesAMirrorInSyncAloneAndItsWriteLogShort() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.here = new MirrorFacts.Here(true, false);
        owner.isHeard = false;
        owner.pass(600);
        assertThat(owner.look(3)).isEmpty();

        owner.link = new LinkStatus(null, false, owner.link.base(), 257L << 20, Delivery.ARRIVED);

        assertThat(owner.look()).containsExactly(new MirrorAction.TakeSnapshot(owner.node()));
    }

    @Test
    void whileTheLogIsSilentNoNewMirrorComesToBindItsOwner() {
        MirrorOwner owner = MirrorOwner.started();
        owner.here = new MirrorFacts.Here(true, false);
        assertThat(owner.look(4)).noneMatch(MirrorAction.Connect.class::isInstance);
        owner.here = MirrorFacts.Here.AT_WORK;
        owner.look(3);
        owner.link = new LinkStatus(null, false, owner.cluster.db().replicas().get(owner.node()), 0, Delivery.ARRIVED);

        owner.here = new MirrorFacts.Here(true, false);
        assertThat(owner.look(3)).isEmpty();
        assertThat(owner.duty.state().isBound()).isFalse();

        owner.here = MirrorFacts.Here.AT_WORK;
        owner.look();
        assertThat(owner.cluster.db().completeMirror()).isPresent();
    }

    @Test
    void beforeAnOrderlyRestartTheRelayIsTakenOutOnceTheLogShowsTheEnd() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.machine = new Machine(true, true, false, false);
        Trouble.SERVICES_RESTART.strike.accept(owner);

        assertThat(owner.look(3)).endsWith(RELEASE, new MirrorAction.Detach());
        assertThat(owner.cluster.db().mirror().reason()).isEqualTo("the services of a restart");
    }

    @Test
    void aLogInDoubtReleasesNoWrite() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.cluster.logLoses(3);
        owner.cluster.beatsFor(Duration.ofSeconds(1));
        owner.isHeard = false;

        assertThat(owner.look(3)).doesNotContain(RELEASE);
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.Ending());
    }

    @Test
    void noWriteWaitsForAMirrorThatWasNeverInSync() {
        MirrorOwner owner = MirrorOwner.started();
        owner.look(4);
        owner.isHeard = false;
        owner.link = new LinkStatus(null, false, null, 0, Delivery.FAILED);

        assertThat(owner.look()).contains(RELEASE);
        assertThat(owner.duty.lastReport().reason()).contains("no snapshot gets there");
    }

    @ParameterizedTest
    @EnumSource
    void aMirrorInSyncDoesNotEndWhileTheOwnersVolumeIsUnsound(Trouble trouble) {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.volume = Volume.UNSOUND;
        trouble.strike.accept(owner);
        owner.pass(60);

        assertThat(owner.look(3)).isEmpty();
        assertThat(owner.cluster.db().completeMirror()).isPresent();

        owner.volume = Volume.SOUND;
        assertThat(owner.look(2)).contains(RELEASE);
    }

    @Test
    void norWhileTheLogSaysThatItIsDamaged() {
        MirrorOwner owner = MirrorOwner.inSync();
        Runner run = owner.duty.run();
        owner.cluster.report(
                new GuestReport.VolumeChecked("db", run.epoch(), "a", run.incarnation(), Duration.ZERO, "no space"));
        owner.link = LinkStatus.failed("no answer");

        assertThat(owner.look(3)).isEmpty();
        assertThat(owner.cluster.db().completeMirror()).isPresent();
    }

    @Test
    void anEndThatWasNotHeardIsNotRepeatedOnceTheVolumeIsUnsound() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.isHeard = false;
        owner.link = LinkStatus.failed("no answer");
        owner.look();
        owner.volume = Volume.UNSOUND;
        owner.pass(11);

        assertThat(owner.look(3)).isEmpty();
    }

    @Test
    void anUnsoundVolumeGetsNoNewMirror() {
        MirrorOwner owner = MirrorOwner.started();
        owner.volume = Volume.UNSOUND;

        assertThat(owner.look(3)).containsExactly(new MirrorAction.StartSnapshots());
    }

    @Test
    void aRestartedServiceEndsTheMirrorBeforeItServesTheRelay() {
        MirrorOwner before = MirrorOwner.inSync();
        MirrorOwner owner = new MirrorOwner(before.cluster, before.duty.run(), null);
        owner.machine = new Machine(true, true, false, false);
        owner.volume = Volume.UNSOUND;
        owner.pass(1);
        assertThat(owner.look(3)).isEmpty();

        owner.volume = Volume.SOUND;
        owner.isHeard = false;
        assertThat(owner.look(3)).singleElement().isInstanceOf(MirrorAction.Report.class);

        owner.isHeard = true;
        owner.pass(11);
        assertThat(owner.look(3))
                .filteredOn(MirrorAction.Recover.class::isInstance)
                .hasSize(2);
        owner.machine = new Machine(true, true, false, true);
        owner.look();
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.Alone());
    }

    @Test
    void aNodeThatFailsRestsTwiceAsLongEachTime() {
        MirrorOwner owner = MirrorOwner.started();
        owner.link = LinkStatus.failed("refused");
        owner.look();
        List<Integer> tried = new ArrayList<>();
        for (int second = 0; second < 20; second++) {
            if (owner.look(5).stream().anyMatch(MirrorAction.Connect.class::isInstance)) {
                tried.add(second);
            }
            owner.pass(1);
        }

        assertThat(tried).containsExactly(0, 2, 6, 14);
    }

    @Test
    void disksThatChangeAreDetachedAndThenMirroredInANewGeneration() {
        MirrorOwner owner = MirrorOwner.inSync();
        long generation = owner.duty.lastReport().generation();
        Trouble.DISKS_CHANGE.strike.accept(owner);
        assertThat(owner.look(3)).endsWith(RELEASE, new MirrorAction.Detach());

        owner.machine = new Machine(true, false, false, false);
        owner.link = MirrorOwner.FRESH;
        owner.look(2);
        assertThat(owner.duty.generationTo(owner.node())).isGreaterThan(generation);
    }

    @Test
    void aLongWriteLogBringsTheNextSnapshotForward() {
        MirrorOwner owner = MirrorOwner.inSync();
        Snapshot base = owner.link.base();
        owner.link = new LinkStatus(null, false, base, 256L << 20, Delivery.ARRIVED);
        assertThat(owner.look()).isEmpty();

        owner.link = new LinkStatus(null, false, base, 257L << 20, Delivery.ARRIVED);
        assertThat(owner.look()).containsExactly(new MirrorAction.TakeSnapshot(owner.node()));
        owner.link = new LinkStatus(null, false, base, 257L << 20, Delivery.TAKING);
        assertThat(owner.look()).isEmpty();
    }

    @Test
    void aRunThatTheLogHasEndedSaysAndReleasesNothing() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.cluster.crashUntilFenced("a");
        owner.link = LinkStatus.failed("no answer");

        assertThat(owner.look(3)).isEmpty();
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.Over());
    }

    @Test
    void aSourceEitherHandsOverOrReportsTheEndOfItsMirror() {
        MirrorOwner owner = MirrorOwner.inSync();
        String to = owner.migrate().node();
        long generation = owner.duty.generationTo(to);
        Mirroring.Step handed =
                Mirroring.handOver(owner.duty, to, generation, true).orElseThrow();
        assertThat(Mirroring.handOver(owner.duty, to, generation, false)).isEmpty();
        assertThat(Mirroring.handOver(owner.duty, to, generation - 1, true)).isEmpty();

        owner.isHeard = false;
        owner.link = LinkStatus.failed("no answer");
        assertThat(owner.look()).contains(new MirrorAction.GiveUpMigration(to, "no answer"));
        assertThat(Mirroring.handOver(owner.duty, to, generation, true)).isEmpty();

        owner.take(handed);
        owner.pass(60);
        assertThat(owner.look(3)).containsOnly(new MirrorAction.EndMachine());
    }

    @Test
    void aTargetIsBoundToItsSourceFromItsFirstWrite() {
        MirrorOwner source = MirrorOwner.inSync();
        MirrorOwner target = source.prepare(source.migrate());
        target.take(Mirroring.awaitArrival(target.duty, target.now).orElseThrow());
        assertThat(target.look(2)).isEmpty();
        target.take(Mirroring.arrive(target.duty, target.now));
        target.handover = new Handover(Role.NONE, false, true, false);
        assertThat(target.cluster.db().migration().stage()).isEqualTo(Migration.Stage.SWITCHED);
        assertThat(target.look()).as("its clients come first").isEmpty();
        target.pass(1);
        assertThat(target.look()).containsExactly(new MirrorAction.StartSnapshots());

        target.link = LinkStatus.failed("no answer");
        target.volume = Volume.UNSOUND;
        assertThat(target.look(3)).isEmpty();
        target.volume = Volume.SOUND;
        target.isHeard = false;
        assertThat(target.look(3)).isNotEmpty().doesNotContain(RELEASE);
    }

    @Test
    void aTargetWithoutItsSourceSaysSoOnceAndNeverArrives() {
        MirrorOwner source = MirrorOwner.inSync();
        MirrorOwner target = source.prepare(source.migrate());
        target.handover = new Handover(Role.NONE, false, false, false);

        assertThat(target.look(3)).containsExactly(new MirrorAction.ReportOrphan());
        assertThat(Mirroring.awaitArrival(target.duty, target.now)).isEmpty();
    }

    @Test
    void aRestartedServiceFinishesAHandoverFromItsNotes() {
        MirrorOwner before = MirrorOwner.inSync();
        MirrorOwner target = before.prepare(before.migrate());
        MirrorOwner source = new MirrorOwner(before.cluster, before.duty.run(), null);
        source.handover = new Handover(Role.NONE, true, false, false);
        assertThat(source.look()).containsExactly(new MirrorAction.EndMachine());

        target.handover = new Handover(Role.ARRIVING, true, true, false);
        assertThat(target.look()).as("notes of an earlier run").isEmpty();
        target.handover = new Handover(Role.NONE, false, true, false);
        assertThat(target.look(2)).contains(new MirrorAction.Recover());
        assertThat(target.cluster.db().lastWriter().epoch())
                .isEqualTo(target.duty.run().epoch());
    }

    @Test
    void aLostLastWordIsRepeatedOnceTheSourceHasEndedAndTheMachineRunsOn() {
        MirrorOwner source = MirrorOwner.inSync();
        MirrorOwner target = unheard(source);
        source.handover = new Handover(Role.NONE, true, false, false);
        source.duty = MirrorDuty.of(source.duty.run(), null);
        assertThat(source.look(2)).containsOnly(new MirrorAction.EndMachine());
        target.pass(600);
        assertThat(target.look(2)).isEmpty();

        end(source);
        assertThat(source.look()).containsExactly(new MirrorAction.RepeatWord(target.duty.run()));
        assertThat(target.look(2)).isEmpty();
        assertThat(Mirroring.awaitsWordOf(target.duty, source.duty.run())).isTrue();
        assertThat(Mirroring.awaitsWordOf(target.duty, target.duty.run())).isFalse();
        target.handover = new Handover(Role.NONE, false, true, true);

        assertThat(target.look(2)).contains(new MirrorAction.Recover());
        assertThat(target.cluster.db().runners()).containsExactly(target.duty.run());
        assertThat(target.cluster.db().migration().stage()).isEqualTo(Migration.Stage.ENDED);
        assertThat(target.cluster.db().migration().failure()).isNull();
        assertThat(source.look()).isEmpty();
        assertThat(source.duty.state()).isEqualTo(new MirrorState.Over());
    }

    @Test
    void aSourceThatEndedWithoutHandingOverSaysNothingAndItsTargetGivesUp() {
        MirrorOwner source = MirrorOwner.inSync();
        MirrorOwner target = unheard(source);
        end(source);
        assertThat(source.look(2)).isEmpty();
        target.look();
        target.pass(29);
        assertThat(target.look()).isEmpty();

        target.pass(1);

        assertThat(target.look(2)).containsExactly(new MirrorAction.ReportOrphan());
        assertThat(Mirroring.awaitsWordOf(target.duty, source.duty.run())).isFalse();
    }

    @Test
    void aTargetDoesNotWaitForTheWordOfAFencedNode() {
        MirrorOwner target = unheard(MirrorOwner.inSync());

        target.cluster.crashUntilFenced("a");

        assertThat(target.look(2)).containsExactly(new MirrorAction.ReportOrphan());
    }

    /** Its target has all the memory, and has lost the channel. */
    private static MirrorOwner unheard(MirrorOwner source) {
        MirrorOwner target = source.prepare(source.migrate());
        target.handover = new Handover(Role.NONE, false, false, true);
        assertThat(target.look(2)).isEmpty();
        return target;
    }

    private static void end(MirrorOwner source) {
        Runner run = source.duty.run();
        source.cluster.report(new GuestReport.GuestStopped(
                "db", run.epoch(), run.node(), run.incarnation(), Duration.ZERO, false, "ended"));
    }
}
