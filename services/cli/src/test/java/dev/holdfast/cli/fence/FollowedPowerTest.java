package dev.holdfast.cli.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.fence.FollowedPower;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code fence test}, {@code off} and {@code on} print, and how they end. */
class FollowedPowerTest {

    private static final Duration SOON = Duration.ofSeconds(2);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Screen screen;

    @Test
    void aTestShowsItsStepsAndEndsOnlyWithItsOwnVerdict() {
        FollowedPower test = followed(new OperatorCommand.TestFencing("a", "pdu"), OutputFormat.TEXT);
        test.take(new FenceEvent.FenceTestEnded("a", "earlier", "bmc", false, "another test"), SOON);
        test.take(
                new FenceEvent.FenceTestAdvanced(
                        "a", "mine", FenceTestStage.REJOINING, "a is switched on again", false),
                SOON);
        test.waited(Duration.ofSeconds(16));
        test.waited(Duration.ofSeconds(17));
        assertThat(test.isOver()).isFalse();

        test.take(
                new FenceEvent.FenceTestEnded("a", "mine", "pdu", true, "pdu of a is tested and used from now on"),
                SOON);

        assertThat(PowerResult.show(test.result(SOON), screen)).isEqualTo(ExitCode.OK);
        assertThat(err.toString().lines())
                .containsExactly(
                        "    2.0 s  test of a: a is switched on again",
                        "   17.0 s  a: still waiting; it must boot and join");
        assertThat(out.toString()).isEqualTo("pdu of a is tested and used from now on\n");
    }

    @Test
    void aFailedTestIsAFailureInJsonToo() {
        FollowedPower test = followed(new OperatorCommand.TestFencing("a", "pdu"), OutputFormat.JSON);

        test.take(new FenceEvent.FenceTestEnded("a", "mine", "pdu", false, "b fell silent, not a"), SOON);

        assertThat(PowerResult.show(test.result(SOON), screen)).isEqualTo(ExitCode.FAILED);
        assertThat(out.toString()).contains("\"result\":\"failed\"", "b fell silent, not a");
    }

    @Test
    void aCutWaitsForTheNextNodeWhenOneFails() {
        FollowedPower cut = followed(new OperatorCommand.CutPower("a", false), OutputFormat.TEXT);
        cut.take(new FenceEvent.FencingWithdrawn("a", 7, "b has no proof", true), SOON);
        cut.take(new FenceEvent.PowerReadOff("b", 8, "c", "bmc", SOON), SOON);
        assertThat(PowerResult.show(cut.result(SOON), screen)).isEqualTo(ExitCode.NO_ANSWER);

        cut.take(new FenceEvent.PowerReadOff("a", 9, "c", "bmc", SOON), SOON);

        assertThat(PowerResult.show(cut.result(SOON), screen)).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("power of a read off by c over bmc in 2.0 s", "fence on a");
    }

    @Test
    void switchingOnFailsOnlyWhenTheClusterGivesUp() {
        FollowedPower on = followed(new OperatorCommand.RestorePower("a"), OutputFormat.TEXT);
        on.take(new FenceEvent.PowerRestored("a", 7, "b", false, "no answer"), SOON);
        assertThat(on.isOver()).isFalse();

        on.take(new FenceEvent.PowerLeftOff("a", "5 tries to switch it on have failed"), SOON);

        assertThat(PowerResult.show(on.result(SOON), screen)).isEqualTo(ExitCode.FAILED);
        assertThat(err.toString())
                .contains("could not be switched on by b: no answer", "holdfast: a is not switched on again: 5 tries");
    }

    private FollowedPower followed(OperatorCommand.FenceRequest request, OutputFormat format) {
        screen = new Screen(new PrintWriter(out), new PrintWriter(err), format, Map.of());
        return new FollowedPower(request, new Operator.Answer("mine", "a", true, ""), screen::progress);
    }
}
