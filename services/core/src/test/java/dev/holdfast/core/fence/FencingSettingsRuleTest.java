package dev.holdfast.core.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.Violation;
import dev.holdfast.core.node.Timing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the settings of power fencing may say. */
class FencingSettingsRuleTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static FenceLevel level(String agent, Map<String, String> options, String... outlets) {
        return new FenceLevel("one", agent, options, Map.of(), List.of(outlets), TIMEOUT);
    }

    private static FenceLevel pdu(String... outlets) {
        return level("fence_apc_snmp", Map.of("ip", "10.77.9.20"), outlets);
    }

    private static List<String> violations(FencingSettings settings) {
        return FencingSettingsRule.violations(settings, List.of("a", "b")).stream()
                .map(Violation::toString)
                .toList();
    }

    private static List<String> violations(List<FenceLevel> a, List<FenceLevel> b) {
        return violations(new FencingSettings(null, Duration.ZERO, null, Map.of("a", a, "b", b)));
    }

    private static List<String> violations(FenceLevel level) {
        return violations(List.of(level), List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "method, cycle, it can report success",
        "action, reboot, it can report success",
        "missing-as-off, 1, it can report success",
        "delay, 5, it can report success",
        "password, hunter2, a secret does not belong in this file",
        "password_script, /bin/true, run a program",
        "ipmitool_path, /bin/true, run a program",
        "IP, hunter2, the name of an option"
    })
    void anOptionThatIsUnsafeIsRefusedWithoutItsValue(String option, String value, String rule) {
        assertThat(violations(level("fence_ipmilan", Map.of(option, value))))
                .singleElement()
                .asString()
                .startsWith("nodes.a[0].options." + option + " ")
                .contains(rule)
                .doesNotContain(value);
    }

    @Test
    void aValueCannotAddALineToTheInputOfTheAgent() {
        assertThat(violations(level("fence_ipmilan", Map.of("username", "x\naction=reboot"))))
                .containsExactly("nodes.a[0].options.username must be one line of at most 256 characters");
        assertThat(violations(pdu("4\naction=reboot"))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "fence_scsi, cuts off storage",
        "fence_dummy, does not cut power",
        "/usr/sbin/fence_ipmilan, without a path"
    })
    void onlyAnAgentThatCutsPowerIsAllowed(String agent, String rule) {
        assertThat(violations(level(agent, Map.of())))
                .singleElement()
                .asString()
                .startsWith("nodes.a[0].agent ")
                .contains(rule);
    }

    @Test
    void anOutletOrABmcBelongsToOneNode() {
        FenceLevel bmc = level("fence_ipmilan", Map.of("ip", "10.77.9.11"));

        assertThat(violations(
                        List.of(pdu("4", "12")),
                        List.of(level("fence_apc", Map.of("ipaddr", "10.77.9.20", "plug", "4")))))
                .containsExactly("nodes.b[0] outlet 4 of 10.77.9.20 is given to a and b");
        assertThat(violations(List.of(bmc), List.of(bmc)))
                .containsExactly("nodes.b[0] the BMC at 10.77.9.11 is given to a and b");
        assertThat(violations(List.of(pdu("4")), List.of(pdu("5")))).isEmpty();
        assertThat(violations(
                        List.of(bmc), List.of(level("fence_ipmilan", Map.of("ip", "10.77.9.11", "ipport", "9002")))))
                .isEmpty();
    }

    @Test
    void eachOutletIsListedOnceAndByItself() {
        assertThat(List.of(pdu("1,2"), pdu("1", "1"), pdu(" "), level("fence_apc", Map.of("plug", "1"), "2")))
                .allSatisfy(level ->
                        assertThat(violations(level)).singleElement().asString().startsWith("nodes.a[0].outlets "));
    }

    @Test
    void noSecretChoosesTheMachine() {
        assertThat(violations(
                        new FenceLevel("one", "fence_ipmilan", Map.of(), Map.of("ip", "where"), List.of(), TIMEOUT)))
                .containsExactly("nodes.a[0].secrets.ip decides what is switched, and how: it belongs in options");
    }

    @Test
    void countsAndTimesHaveLimits() {
        assertThat(violations(Collections.nCopies(5, pdu("1")), List.of()))
                .contains(
                        "nodes.a has 5 levels; at most 4 are allowed",
                        "nodes.a[1].name 'one' is given to two levels of a");
        assertThat(violations(pdu("1", "2", "3", "4", "5", "6", "7", "8", "9"))).hasSize(1);
        assertThat(violations(new FencingSettings(Duration.ZERO, Duration.ofSeconds(-1), "often", Map.of())))
                .extracting(text -> text.split(" ")[0])
                .containsExactly("patience", "powerOnAfter", "retest");
    }

    @Test
    void thePatienceFollowsTheProfileUnlessItIsSet() {
        assertThat(List.of(Timing.FAST, Timing.DEFAULT, Timing.CAREFUL))
                .extracting(timing -> FencingSettings.defaultPatience(timing).toSeconds())
                .containsExactly(1L, 6L, 12L);
        assertThat(new FencingSettings(TIMEOUT, Duration.ZERO, null, Map.of()).patienceFor(Timing.FAST))
                .isEqualTo(TIMEOUT);
    }
}
