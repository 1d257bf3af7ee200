package dev.holdfast.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.mirror.MirrorFacts.LinkStatus;
import dev.holdfast.core.mirror.MirrorFacts.Machine;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Rules M10 and M11: a mirror stays in sync when it moves to another node, and when its service restarts. */
@NullMarked
class MirrorContinuityTest {
    private static final MirrorAction RELEASE = new MirrorAction.Release();
    private static final LinkStatus STOPPING = new LinkStatus(null, true, null, 0, Delivery.ARRIVED);

    @Test
    void aMirrorLeavesItsNodeOnlyWhenTheLogShowsTheNextOneInSync() {
        MirrorOwner owner = leaving();
        MirrorState.Link old = owner.duty.state().presentLink().orElseThrow();
        owner.pass(600);
        assertThat(owner.look(3)).isEmpty();

        owner.isHeard = false;
        owner.next = synced(owner);
        assertThat(owner.look(3)).singleElement().isInstanceOf(MirrorAction.Report.class);
        assertThat(owner.cluster.db().isMirroredOn(old.node())).isTrue();

        owner.isHeard = true;
        owner.pass(11);
        assertThat(owner.look(2)).doesNotContain(RELEASE).endsWith(new MirrorAction.Disconnect(old));
        assertThat(owner.cluster.db().completeMirror().orElseThrow().node()).isNotEqualTo(old.node());
    }

    @Test
    void aNextMirrorThatFailsCostsThePresentOneNothing() {
        MirrorOwner owner = leaving();
        MirrorState.Link next = owner.duty.state().nextLink().orElseThrow();
        owner.next = LinkStatus.failed("refused");

        assertThat(owner.look(3))
                .containsExactly(
                        new MirrorAction.Disconnect(next),
                        new MirrorAction.GiveUpMigration(next.node(), next.node() + ": refused"));
        assertThat(owner.cluster.db().completeMirror()).isPresent();
    }

    @Test
    void aNextMirrorThatFailsAfterItsReportHoldsWritesUntilTheLogShowsTheEnd() {
        MirrorOwner owner = leaving();
        owner.isHeard = false;
        owner.next = synced(owner);
        owner.look();
        owner.next = LinkStatus.failed("no answer");

        assertThat(owner.look(3)).doesNotContain(RELEASE).noneMatch(MirrorAction.Disconnect.class::isInstance);
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.Ending());
    }

    @Test
    void aMirrorOnANodeThatStopsWaitsTenSecondsForTheNextOne() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.link = STOPPING;
        assertThat(owner.look(3)).hasSize(2).first().isInstanceOf(MirrorAction.ConnectNext.class);

        owner.pass(10);
        assertThat(owner.look(2)).contains(RELEASE);
    }

    @Test
    void aMirrorThatWasAboutToLeaveStaysIfItsNodeIsFitAgain() {
        MirrorOwner owner = leaving();
        MirrorState.Link next = owner.duty.state().nextLink().orElseThrow();
        owner.cluster.ask(new OperatorCommand.EndMaintenance(owner.node()));

        assertThat(owner.look(2)).containsExactly(new MirrorAction.Disconnect(next));
        assertThat(owner.duty.state()).isInstanceOf(MirrorState.InSync.class);
    }

    @Test
    void aMirrorThatFailsWhileItIsAboutToLeaveEndsAtOnce() {
        MirrorOwner owner = leaving();
        owner.link = LinkStatus.failed("no answer");

        assertThat(owner.look(3)).contains(RELEASE);
    }

    private static MirrorOwner leaving() {
        MirrorOwner owner = MirrorOwner.inSync();
        owner.cluster.ask(new OperatorCommand.BeginMaintenance(owner.node()));
        List<MirrorAction> begun = owner.look();
        MirrorState.Link next = owner.duty.state().nextLink().orElseThrow();
        assertThat(begun)
                .containsExactly(new MirrorAction.ConnectNext(next), new MirrorAction.TakeSnapshot(next.node()));
        return owner;
    }

    private static LinkStatus synced(MirrorOwner owner) {
        return new LinkStatus(null, false, owner.link.base(), 0, Delivery.ARRIVED);
    }

    @Test
    void aRestartedServiceAdoptsTheMirrorInSyncAndReportsNothing() {
        MirrorOwner before = MirrorOwner.inSync();
        MirrorOwner owner = restarted(before);

        assertThat(owner.look(2)).containsExactly(new MirrorAction.StartSnapshots(), new MirrorAction.Recover());
        owner.machine = new Machine(true, true, false, true);
        assertThat(owner.look(2)).containsExactly(new MirrorAction.TakeSnapshot(before.node()));
        assertThat(owner.duty.state()).isEqualTo(before.duty.state());
    }

    @Test
    void anAdoptedLinkThatHasFailedMeanwhileEndsAsAnyOther() {
        MirrorOwner owner = restarted(MirrorOwner.inSync());
        owner.link = LinkStatus.failed("the connection ended");
        owner.isHeard = false;

        assertThat(owner.look(4)).singleElement().isInstanceOf(MirrorAction.Report.class);
        assertThat(owner.duty.state()).isEqualTo(new MirrorState.TakingOver());
    }

    private static MirrorOwner restarted(MirrorOwner before) {
        MirrorOwner owner = new MirrorOwner(before.cluster, before.duty.run(), null);
        owner.machine = new Machine(true, true, false, false);
        owner.held = List.of(before.duty.state().openLink().orElseThrow());
        owner.pass(1);
        return owner;
    }
}
