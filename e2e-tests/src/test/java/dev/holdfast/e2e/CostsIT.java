package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Commands that take a vote or the last replica from a guest that runs. */
@Order(23)
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CostsIT {

    private TestCluster cluster;
    private String guest;
    private String one;
    private String other;

    @BeforeAll
    void start() {
        cluster = TestCluster.withDatabase("costs", Duration.ofSeconds(3));
        guest = cluster.database();
    }

    @BeforeEach
    void findTheNodesWithoutTheGuest() {
        cluster.awaitCalm();
        List<String> others = new ArrayList<>(cluster.machines().config().nodes());
        others.remove(cluster.owner());
        one = others.getFirst();
        other = others.getLast();
    }

    @AfterEach
    void endMaintenance() {
        cluster.state().orElseThrow().nodes().values().stream()
                .filter(NodeState::maintenance)
                .forEach(node -> cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", node.name()));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theSecondOfThreeNodesStopsOnlyIfThatIsMeant() {
        long epoch = cluster.epoch();
        String owner = cluster.owner();
        cluster.holdfast(ExitCode.OK, "node", "drain", one);
        assertThat(cluster.holdfast(ExitCode.FAILED, "node", "stop", other)).contains(one + " is being shut down");
        cluster.holdfast(ExitCode.OK, "node", "stop", one);

        assertThat(cluster.holdfast(ExitCode.FAILED, "node", "stop", other))
                .contains("the quorum is lost", "Guest " + guest + " would end", "--no-drain");
        JsonNode refusal = cluster.json(ExitCode.FAILED, "node", "stop", owner).getFirst();

        assertThat(refusal.get("ends")).extracting(JsonNode::asText).containsExactly(guest);
        assertThat(cluster.state().orElseThrow().node(other).takesGuests()).isTrue();
        assertThat(cluster.epoch()).as("the guest ran on").isEqualTo(epoch);

        assertThat(cluster.holdfast(ExitCode.OK, "node", "stop", other, "--no-drain"))
                .contains("Guest " + guest + " would end", "Stopped: " + other);
        cluster.await(
                "the guest ends",
                Duration.ofSeconds(30),
                () -> cluster.guestProcesses(owner).isEmpty());
        cluster.start(one);
        cluster.start(other);
        cluster.awaitAnsweringAgain(epoch);
    }

    @Test
    void aNodeThatWasLostAMomentAgoIsNoVote() {
        cluster.kill(one);

        assertThat(cluster.holdfast("node", "stop", other).code()).isNotEqualTo(ExitCode.OK);

        assertThat(cluster.processes().node(other).isOn()).isTrue();
        cluster.start(one);
    }

    @Test
    void maintenanceOfTheNodeWithTheLastReplicaIsDoneWithAWarning() {
        assertThat(cluster.holdfast(ExitCode.OK, "node", "maintenance", "on", one))
                .doesNotContain("unprotected");

        JsonNode answer =
                cluster.json(ExitCode.OK, "node", "maintenance", "on", other).getFirst();

        assertThat(answer.get("accepted").asBoolean()).isTrue();
        assertThat(answer.get("unprotected")).extracting(JsonNode::asText).containsExactly(guest);
        assertThat(answer.get("warnings").get(0).asText()).contains("Guest " + guest + " is left unprotected");
        assertThat(cluster.holdfast("status").text())
                .containsIgnoringCase("if " + cluster.owner() + " fails, " + guest + " cannot start");
    }
}
