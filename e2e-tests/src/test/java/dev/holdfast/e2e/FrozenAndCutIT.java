package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.NodeEvent.PromisesEnded;
import dev.holdfast.core.message.OperatorCommand.ConfirmOff;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * A node that lives but does not take part: its guests die by its guard before they are started elsewhere. ProvenPastIT looks
 * into these fencings later.
 */
@Order(65)
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class FrozenAndCutIT {

    private static final Duration GUARD = Duration.ofSeconds(20);
    private static final Duration DELAY_EACH_WAY = Duration.ofMillis(250);
    /** Who could not live with it would have been fenced by then, and once more. */
    private static final Duration UNDER_DELAY = Timing.FAST.silenceUntilFenced().multipliedBy(2);

    private TestCluster cluster;

    @BeforeAll
    void start() {
        cluster = TestCluster.withDatabase("frozen", Duration.ofSeconds(3));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aGuestOutlivesItsNodesProcessAndItsKafkaButNotThePromises() {
        Outages outages = new Outages(cluster);
        outages.awaitPromises();
        String owner = cluster.owner();
        long before = cluster.epoch();
        List<NodeProcess> guest = cluster.guestProcesses(owner);
        Incarnation incarnation = cluster.state().orElseThrow().node(owner).incarnation();

        cluster.signal(cluster.processes().node(owner).process(Role.NODE), "KILL");
        // On a fast host the next process sends its first heartbeat before the node is suspected, or a moment after.
        cluster.awaitCalmNodes();
        assertThat(cluster.state().orElseThrow().node(owner).incarnation()).isEqualTo(incarnation);

        outages.cutOff(owner, Traffic.KAFKA);
        outages.awaitOnPromises(owner, Timing.FAST.silenceUntilFenced().plusSeconds(1));
        assertThat(cluster.guestProcesses(owner)).isEqualTo(guest);
        assertThat(cluster.ask(new ConfirmOff(owner)).text()).contains("is not off");

        // It is heard no more, but hears all.
        outages.others(owner).forEach(other -> outages.cut(owner, other, Traffic.GUARD));
        cluster.awaitAnsweringElsewhere(owner);
        cluster.healLinks();

        settled(before);
    }

    @Test
    void aNodeThatLosesOnlyKafkaKeepsItsGuestUntilAPersonEndsItsPromises() {
        Outages outages = new Outages(cluster);
        outages.awaitPromises();
        String owner = cluster.owner();
        long before = cluster.epoch();

        int endedBefore = cluster.events(PromisesEnded.class).size();
        outages.cutOff(owner, Traffic.KAFKA);
        outages.awaitOnPromises(owner, PromiseRules.WITHOUT_HEARTBEATS.plus(Timing.FAST.silenceUntilFenced()));
        assertThat(cluster.events(PromisesEnded.class)).hasSize(endedBefore);

        assertThat(cluster.holdfast(0, "fence", "end-promises", owner)).contains(cluster.database() + " restarts on", "loses up to");
        cluster.awaitAnsweringElsewhere(owner);
        cluster.healLinks();

        settled(before);
        assertThat(cluster.events(PromisesEnded.class).getLast().node()).isEqualTo(owner);
    }

    /** ContainersIT does so with the kernel's networks. */
    @Test
    @Tag("release")
    void aNodeCutOffFromTheOthersLosesItsGuestAndIsTakenBackWhenTheLinkHeals() {
        String owner = cluster.owner();
        long before = cluster.epoch();
        cluster.cutOff(owner);

        cluster.await("the guard has killed the guest of " + owner, GUARD,
                () -> cluster.guestProcesses(owner).isEmpty());
        cluster.awaitAnsweringElsewhere(owner);
        cluster.healLinks();

        settled(before);
    }

    /** Its orders and its beats are led by one broker, so it lacks both or none; see {@link PairCutIT} for all pairs. */
    @Test
    void aGuestThatEndsOnANodeThatDoesNotReachTheLeaderFailsOverWhileTheLinkIsCut() throws Exception {
        Leaders leaders = new Leaders(cluster);
        leaders.scatter();
        cluster.awaitCalm();
        String leader = leaders.awaitTogether();
        String owner = cluster.owner();
        while (owner.equals(leader)) {
            owner = others(leader).getFirst();
            cluster.moveTo(owner);
            leader = leaders.awaitTogether();
        }
        long before = cluster.epoch();
        cluster.cut(owner, leader);
        cluster.awaitLiveness(owner, Liveness.SUSPECT);
        cluster.guestProcesses(owner).forEach(process -> process.identity().kill());

        cluster.awaitAnsweringElsewhere(owner);
        cluster.healLinks();

        settled(before);
    }

    @Test
    void aNodeThatIsHeardOfNoMoreButHearsAllIsFenced() throws IOException {
        String owner = cluster.owner();
        long before = cluster.epoch();
        for (String other : others(owner)) {
            cluster.processes().links().cut(owner, other);
        }

        cluster.awaitAnsweringElsewhere(owner);
        cluster.healLinks();

        settled(before);
    }

    @Test
    void theDeathOfTheGuardAloneKillsTheGuestsAndIsALapse() {
        String owner = cluster.owner();
        long before = cluster.epoch();
        NodeProcess guest = cluster.guestProcesses(owner).getFirst();
        NodeProcess guard = cluster.processes().node(owner).process(Role.GUARD);
        cluster.signal(guard, "KILL");

        cluster.await("the guest that ran under the dead guard is dead", GUARD,
                () -> !cluster.guestProcesses(owner).contains(guest));
        settled(before);
        assertThat(cluster.processes().node(owner).process(Role.GUARD)).as("a new guard").isNotNull();
    }

    @Test
    @Tag("release")
    void halfASecondOfDelayOnTheWayToTheOthersAndBackNeitherDoublesTheGuestNorLosesIt() throws Exception {
        String owner = cluster.owner();
        LinksClient links = cluster.processes().links();
        for (String other : others(owner)) {
            links.delay(owner, other, DELAY_EACH_WAY);
            links.delay(other, owner, DELAY_EACH_WAY);
        }

        Thread.sleep(UNDER_DELAY);

        cluster.awaitAnswering();
        cluster.healLinks();
        cluster.awaitCalm();
        cluster.proveSafety();
    }

    private List<String> others(String node) {
        return cluster.processes().config().nodes().stream().filter(each -> !each.equals(node)).toList();
    }

    @Test
    @Tag("release")
    void theProcessOfTheLinksIsStartedAgainWhenItDies() throws Exception {
        Path pid = cluster.processes().folder().links().resolve("links.pid");
        ProcessIdentity links = ProcessIdentity.parse(Files.readString(pid));

        assertThat(links.kill()).isTrue();

        cluster.await("there are links again", GUARD,
                () -> !links.isAlive() && cluster.processes().links().answers());
        cluster.awaitCalm();
        assertThat(cluster.holdfast(0, "status")).doesNotContain("links");
    }

    private void settled(long before) {
        cluster.awaitAnsweringAgain(before);
        cluster.awaitCalm();
        cluster.proveSafety();
    }
}
