package dev.holdfast.fencing;

import static dev.holdfast.fencing.FakeDevices.BMC;
import static dev.holdfast.fencing.FakeDevices.PDU;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.FenceTest;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.TestFencing;
import java.time.Duration;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

class RetestsTest {

    private static final ZonedDateTime DUE = ZonedDateTime.parse("2027-01-03T03:00+01:00[Europe/Berlin]");

    private final FakeHost host = new FakeHost().tested("b", BMC, PDU);
    private final Retests retests = new Retests(host);

    @Test
    void oneLevelAfterTheOtherIsTestedOnceAQuarter() {
        retests.look(DUE.minusMinutes(1));
        assertThat(host.commands).isEmpty();

        retests.look(DUE);
        begun("bmc");
        retests.look(DUE.plusMinutes(3));
        begun("pdu");
        new Retests(host).look(DUE.plusHours(5));
        assertThat(host.commands)
                .extracting(OperatorCommand::request)
                .containsExactly(new TestFencing("b", "bmc"), new TestFencing("b", "pdu"));

        retests.look(DUE.withMonth(4).withDayOfMonth(4));
        assertThat(host.commands).hasSize(3);
    }

    @Test
    void aRefusedTestIsAskedForAgainWithAnotherIdButOnlyForADay() {
        retests.look(DUE);
        retests.look(DUE.plusMinutes(9));
        retests.look(DUE.plus(Retests.AGAIN));
        retests.look(DUE.plusDays(1));
        assertThat(host.commands).extracting(OperatorCommand::id).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aRestartAsksWithTheSameId() {
        retests.look(DUE);
        new Retests(host).look(DUE.plusMinutes(1));
        assertThat(host.commands.getLast().id())
                .isEqualTo(host.commands.getFirst().id());
        assertThat(host.commands).hasSize(2);
    }

    @Test
    void onlyALevelThatARealTestProvedAndThatIsStillTrustedIsTested() {
        host.change(
                "b",
                fencing -> fencing.withLevel(
                                "bmc",
                                level -> level.withProof(LevelProof.OWN_BMC, "", false)
                                        .withTests(null, null))
                        .withLevel("pdu", level -> level.withProof(LevelProof.NONE, "", true)));
        retests.look(DUE);
        assertThat(host.commands).isEmpty();
    }

    @Test
    void nothingIsAskedWhileAnotherNodeIsTested() {
        FenceTest test =
                new FenceTest("id", "bmc", DUE.toInstant(), FakeHost.FIRST, FenceTestStage.MOVING, Duration.ZERO, null);
        host.change("a", fencing -> fencing.withTest(test));
        retests.look(DUE);
        assertThat(host.commands).isEmpty();
    }

    private void begun(String name) {
        host.change(
                "b", fencing -> fencing.withLevel(name, level -> level.withTests(level.testedAt(), DUE.toInstant())));
    }
}
