package dev.holdfast.operations.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.fencing.agent.InstalledAgent;
import dev.holdfast.view.read.NodeHttp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code fence set} says of a node that lacks something. */
class FencePrerequisitesTest {

    private static final String METADATA = """
            <resource-agent><parameter name="ipmitool_path"><content type="string" default="/usr/bin/ipmitool"/></parameter>
            </resource-agent>""";
    private static final FencingSettings FENCING = new FencingSettings(
            null, Duration.ZERO, null, Map.of("a", List.of(bmc("of-a")), "c", List.of(bmc("of-c"))));

    private final Map<String, NodeHttp.Answer> routes = new HashMap<>(Map.of(
            "/fencing/secrets", new NodeHttp.Answer(200, "of-a\nother"),
            "/fencing/agents/fence_ipmilan", new NodeHttp.Answer(200, new InstalledAgent(List.of(), METADATA).text())));

    @Test
    void aNodeNeedsTheSecretsOfTheOthersOnly() {
        assertThat(of("c").lacks()).isEmpty();
        assertThat(of("c").agents()).containsOnlyKeys("fence_ipmilan");
        assertThat(of("b").lacks())
                .containsExactly("b: secret of-c is missing: run 'holdfast fence secret of-c' there");
    }

    @Test
    void aMissingAgentIsNamedWithItsNode() {
        routes.put(
                "/fencing/agents/fence_ipmilan",
                new NodeHttp.Answer(422, "fence_ipmilan is not installed: apt install fence-agents ipmitool"));

        assertThat(of("c").lacks())
                .containsExactly("c: fence_ipmilan is not installed: apt install fence-agents ipmitool");
    }

    @Test
    void aMissingToolIsNamedOnce() {
        routes.put(
                "/fencing/agents/fence_ipmilan",
                new NodeHttp.Answer(200, new InstalledAgent(List.of("ipmitool_path"), METADATA).text()));

        assertThat(of("c").lacks())
                .containsExactly(
                        "c: fence_ipmilan needs /usr/bin/ipmitool, which is not installed: apt install ipmitool");
    }

    @Test
    void anOlderReleaseIsToldFromANodeThatDoesNotAnswer() {
        routes.remove("/fencing/agents/fence_ipmilan");
        assertThat(of("c").answers()).isFalse();

        routes.put("/fencing/secrets", new NodeHttp.Answer(404, "Not Found"));

        assertThat(of("c").lacks()).containsExactly("c: runs a release without power fencing: update it first");
    }

    private FencePrerequisites of(String node) {
        return FencePrerequisites.of(node, FENCING, path -> Optional.ofNullable(routes.get(path)));
    }

    private static FenceLevel bmc(String secret) {
        return new FenceLevel(
                "bmc", "fence_ipmilan", Map.of(), Map.of("password", secret), List.of(), Duration.ofSeconds(5));
    }
}
