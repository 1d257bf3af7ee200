package dev.holdfast.lab.bench.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.view.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DecideBenchTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void allGuestsOfTheLostNodesArePlaced() {
        assertThat(bench("--nodes 10 --guests 100 --lost 3 --runs 1 -o json"))
                .as(err.toString())
                .isEqualTo(ExitCode.OK);

        // Each lost node is suspected and fenced; each of its 10 guests is discharged and promoted.
        assertThat(out.toString())
                .contains("\"placed\":30,", "\"decisions\":66,", "\"passFirstCpuMs\":", "\"heartbeatCpuMsMean\":");
    }

    @Test
    void theSmallestClusterIsShownAsText() {
        assertThat(bench("--nodes 3 --guests 4 --runs 1")).as(err.toString()).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).startsWith("Lost 1 of 3 nodes. Placed 2 of 4 guests");
    }

    @Test
    void aLossThatLeavesNoMajorityIsRefused() {
        assertThat(bench("--nodes 5 --lost 3")).isNotEqualTo(ExitCode.OK);

        assertThat(err.toString()).contains("--lost 3: must be 1 to 2, so that a majority of the voters is left");
    }

    @Test
    void aPassThatLeavesWorkUndoneGivesNoTime() {
        Layout layout = new Layout(3, 3, 1, 3);
        ScriptedCluster cluster = ScriptedCluster.atWork(layout, started -> {});
        Turns turns = Turns.take(cluster.state(), cluster.rounds(40, node -> !layout.isLost(node)));
        List<Decision> withoutPromotion = turns.decisions().stream()
                .filter(decision -> !(decision.event() instanceof GuestEvent.PromoteReplica))
                .toList();

        assertThat(FailoverCheck.placed(layout, turns.state(), turns.decisions()))
                .isEqualTo(1);
        assertThatThrownBy(() -> FailoverCheck.placed(layout, cluster.state(), List.of()))
                .hasMessageContaining("node-001 is LIVE, not FENCED");
        assertThatThrownBy(() -> FailoverCheck.placed(layout, turns.state(), withoutPromotion))
                .hasMessageContaining("guest-0000001 has no promotion");
    }

    @Test
    void everyLayoutLosesAsManyNodesAsAskedAndKeepsACopyOfEachGuest() {
        for (int nodes = 3; nodes <= 12; nodes++) {
            for (int lost = 1; lost <= nodes - new Layout(nodes, 1, 1, 2).voters() / 2 - 1; lost++) {
                Layout layout = new Layout(nodes, 50, lost, 3);
                assertThat(IntStream.range(0, nodes).filter(layout::isLost)).hasSize(lost);
                assertThat(IntStream.range(0, 50).mapToObj(layout::holders))
                        .allMatch(holders -> holders.stream().distinct().count() == 3)
                        .noneMatch(holders -> holders.stream().allMatch(layout::isLost));
            }
        }
    }

    private int bench(String arguments) {
        return Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(("bench decide " + arguments).split(" "));
    }
}
