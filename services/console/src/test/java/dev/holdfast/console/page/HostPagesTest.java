package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.fold.PlanFold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostPagesTest {

    private static final long GIB = 1L << 30;
    private static final IsoImage DEBIAN = new IsoImage("/var/lib/holdfast/iso.images/debian.iso", GIB);
    private static final IsoImage SPARE = new IsoImage("/var/lib/holdfast/iso.images/spare.iso", GIB);

    @Test
    void aNodeShowsWhatIsUsedAndPromisedAndItsUps() {
        String page = Site.text(new Site(withMachine(SampleReadings.well(), 8)).page("/node", "name", "a"));

        assertThat(page)
                .contains("Processor 0.5 cores 2 cores 4 cores", "Memory 3.0 GiB 6.0 GiB 16 GiB", "UPS runs on battery")
                .containsPattern("Disk .* 50 GiB");
    }

    @Test
    void aNodeSaysWhatTheLossOfAnotherWouldLeaveIt() {
        Site site = new Site(withMachine(SampleReadings.well(), 8));

        assertThat(loss(site, "b", "a")).contains("takes billing", "Left: 2.0 GiB of memory", "2 cores of 4 cores");
        assertThat(loss(site, "c", "a")).doesNotContain("billing");
    }

    @Test
    void aGuestThatWouldFindNoRoomIsNamed() {
        assertThat(loss(new Site(withMachine(SampleReadings.well(), 5)), "b", "a"))
                .contains("billing cannot start: b lacks 1 GiB of memory");
    }

    @Test
    void aLostNodeAndAnOldPageForecastNothing() {
        String lost = new Site(withMachine(SampleReadings.nodeLost(), 8)).page("/node", "name", "a");
        Reading old = SampleReadings.aged(withMachine(SampleReadings.well(), 8), Duration.ofSeconds(14), Duration.ZERO);

        assertThat(lost).contains("<span class=\"sub\">when last known").doesNotContain("data-loss", "left now");
        assertThat(new Site(old).page("/node", "name", "b")).doesNotContain("data-loss", "left now");
        assertThat(new Site(old).page("/")).doesNotContain("do=disarm");
    }

    @Test
    void withOneNodeLostTheNextLossCostsTheQuorum() {
        assertThat(loss(new Site(SampleReadings.nodeLost()), "b", "c")).contains("The quorum is lost");
    }

    @Test
    void theListSaysWhichNodesHaveAnImageAndOffersNoDeletionOfOneInADrive() {
        Site site = new Site(withMachine(SampleReadings.well(), 8));
        String page = site.page("/isos");

        assertThat(Site.text(page))
                .contains("debian.iso 1.0 GiB", "on a, b, c", "in the drive of billing", "Missing on b, c");
        assertThat(Site.all("do=(\\w+-iso)&amp;image=\\S*debian", page)).isEmpty();
        assertThat(Site.all("do=(\\w+-iso)&amp;image=\\S*spare", page)).containsExactly("copy-iso", "delete-iso");
        assertThat(site.as(Role.OPERATE).page("/isos")).contains("spare.iso").doesNotContain("-iso&", "id=\"upload\"");
    }

    @Test
    void theOverviewFollowsARebootAndOffersOnlyWhatFitsIt() {
        Reading well = SampleReadings.well();
        RollingReboot reboot = new RollingReboot(
                "anna", null, false, List.of("b", "c"), RollingReboot.Stage.DRAINING, 1, Duration.ZERO, 1, null);
        Site site = new Site(well);
        assertThat(tasks(site)).containsExactly("disarm", "reboot", "balance");

        site.becomes(with(well, Fold.apply(well.overview().state(), new PlanEvent.RebootChanged(reboot, ""))));

        assertThat(Site.text(site.page("/"))).contains("reboot guests leave b hosts done 1 of 3");
        assertThat(tasks(site)).containsExactly("cancel-reboot", "balance");
        assertThat(tasks(site.as(Role.OPERATE))).isEmpty();
    }

    private static List<String> tasks(Site site) {
        return Site.all("/task\\?do=([\\w-]+)", site.page("/"));
    }

    private static String loss(Site site, String node, String lost) {
        return Site.text(Site.all("(?s)data-loss=\"" + lost + "\">(.*?)</div>", site.page("/node", "name", node))
                .getFirst());
    }

    /** Billing is a machine of 6 GiB. Node a has 16 GiB, b so many, and c one. */
    private static Reading withMachine(Reading reading, int gibibytesOfB) {
        ClusterState state = reading.overview().state();
        Map<String, NodeState> nodes = new HashMap<>(state.nodes());
        for (var size : Map.of("a", 16, "b", gibibytesOfB, "c", 1).entrySet()) {
            NodeState node = state.node(size.getKey());
            boolean isA = node.name().equals("a");
            HostFacts facts = new HostFacts(
                    new Usage(4000, size.getValue() * GIB),
                    false,
                    false,
                    List.of(),
                    isA ? UpsStatus.BATTERY : UpsStatus.NONE,
                    null,
                    false,
                    isA ? List.of(DEBIAN, SPARE) : List.of(DEBIAN));
            HostState host = new HostState(node.incarnation().boot(), facts, Duration.ZERO, false);
            state = Fold.apply(state, new PlanEvent.HostChanged(node.name(), host, ""));
            nodes.put(
                    node.name(),
                    RecordBuilder.from(node)
                            .set(NodeState::host, new MachineHost("10.0", true, size.getValue() * GIB, List.of()))
                            .set(NodeState::readiness, null)
                            .build());
        }
        state = state.with(state.settings(), nodes);
        for (GuestState guest : state.guests().values()) {
            boolean isBilling = guest.name().equals("billing");
            state = PlanFold.measured(state, guest, isBilling ? new Usage(500, 3 * GIB) : Usage.NONE);
        }
        return with(reading, Fold.apply(state, new GuestEvent.GuestDeclared("billing", machine())));
    }

    private static GuestSpec machine() {
        return SpecText.accepted(GuestSpecFile.parse("billing.yaml", """
                name: billing
                port: 9000
                probe: {kind: http}
                machine:
                  memory: 6GiB
                  cpus: 2
                  disks: [{file: system.raw, size: 50GiB}, {file: %s, kind: cdrom}]
                  network: [{forward: {9000: 80}}]
                """.formatted(DEBIAN.path())));
    }

    private static Reading with(Reading reading, ClusterState state) {
        return new Reading(
                reading.at(), new Overview(state, reading.overview().beats(), Map.of()), reading.events(), "");
    }
}
