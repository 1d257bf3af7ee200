package dev.holdfast.fencing;

import static dev.holdfast.fencing.FakeDevices.BMC;
import static dev.holdfast.fencing.FakeDevices.PDU;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class LevelChecksTest {

    private final FakeHost host = new FakeHost().tested("a", BMC);
    private final FakeDevices devices = new FakeDevices();
    private long now;
    private final LevelChecks checks =
            new LevelChecks(host, devices, Runnable::run, () -> now, InstantSource.fixed(Instant.EPOCH));

    @Test
    void aLevelIsReportedAtTheStartAndThenEverySixHours() {
        assertThat(after(Duration.ZERO)).extracting(FenceCheck::power).containsExactly(Power.ON);
        assertThat(after(LevelChecks.READ_EVERY.minusSeconds(1))).isEmpty();
        assertThat(devices.runs).hasSize(1);
        assertThat(after(Duration.ofSeconds(1))).isEmpty();
        assertThat(devices.runs).containsExactly("STATUS bmc", "STATUS bmc");
        assertThat(after(LevelChecks.REPORT_EVERY)).hasSize(1);
    }

    @Test
    void aFailureIsReportedAndReadAgainSoonerButEverLessOften() {
        after(Duration.ZERO);
        devices.failing.add("bmc");
        assertThat(after(LevelChecks.READ_EVERY)).extracting(FenceCheck::detail).containsExactly("no answer");
        assertThat(after(LevelChecks.AFTER_FAILURE))
                .as("the log still lacks it")
                .hasSize(1);
        assertThat(after(LevelChecks.AFTER_FAILURE)).isEmpty();
        assertThat(after(LevelChecks.AFTER_FAILURE)).hasSize(1);
    }

    @Test
    void changedSettingsAreReadAtOnce() {
        after(Duration.ZERO);
        host.untested("a", BMC, PDU);
        assertThat(after(Duration.ZERO)).extracting(FenceCheck::digest).containsExactly(PDU.digest());
    }

    @Test
    void aNodeThatIsNotLiveIsReadOnlyWhenAskedAndEveryQuestionIsAnswered() {
        host.set("a", Liveness.FENCED);
        assertThat(after(Duration.ZERO)).isEmpty();
        for (String id : List.of("one", "two")) {
            checks.ask("a", id);
            assertThat(after(Duration.ZERO)).extracting(FenceCheck::commandId).containsExactly(id);
        }
    }

    @Test
    void nothingIsReadWithoutALease() {
        host.lease = false;
        assertThat(after(Duration.ZERO)).isEmpty();
    }

    @Test
    void aLevelIsOffOnlyIfAllItsOutletsAre() {
        host.untested("a", PDU);
        devices.off.add("pdu12");
        assertThat(after(Duration.ZERO)).singleElement().satisfies(check -> {
            assertThat(check.power()).isEqualTo(Power.UNKNOWN);
            assertThat(check.detail()).isEqualTo("outlet 4 is on, but outlet 12 is off or does not exist");
        });
        devices.off.add("pdu4");
        assertThat(after(LevelChecks.AFTER_FAILURE))
                .extracting(FenceCheck::power)
                .containsExactly(Power.OFF);
    }

    @Test
    void aNodeNamesItsOwnBmcAndRunsNoAgentOnItself() {
        host.untested("b", BMC);
        assertThat(after(Duration.ZERO)).extracting(FenceCheck::machine).containsExactly("own");
        assertThat(devices.runs).isEmpty();
    }

    private List<FenceCheck> after(Duration time) {
        now += time.toNanos();
        host.reports.clear();
        checks.look();
        return host.reports.stream().map(FenceCheck.class::cast).toList();
    }
}
