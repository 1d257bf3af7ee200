package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetadataOffsetsTest {

    private static final List<String> THREE = List.of("a", "b", "c");

    @Test
    void aMajorityWithTheUsualLagIsEnough() {
        MetadataOffsets offsets = of(THREE, Map.of("b", 129L, "c", 130L));

        assertThat(offsets.isMajorityCurrent()).isTrue();
        assertThat(offsets.bootstrap()).containsExactly("b", "c");
    }

    @Test
    void aBrokerThatIsBehindDoesNotCountAsAnAnswer() {
        MetadataOffsets offsets = of(List.of("a", "b", "c", "d", "e"), Map.of("b", 100L, "c", 130L, "d", 130L));
        assertThat(offsets.isMajorityCurrent()).isFalse();

        offsets.put("e", 131);

        assertThat(offsets.bootstrap()).containsExactly("c", "d", "e");
    }

    @Test
    void aBrokerThatIsBehindIsLeftOutWhileAnotherIsSilent() {
        assertThat(of(THREE, Map.of("a", 100L, "b", 130L)).bootstrap()).containsExactly("b", "c");
    }

    @Test
    void withoutAMajorityAnyBrokerIsAsked() {
        assertThat(of(THREE, Map.of()).bootstrap()).isEqualTo(THREE);
        assertThat(of(THREE, Map.of("c", 130L)).bootstrap()).isEqualTo(THREE);
        assertThat(of(THREE, Map.of("a", 100L, "b", 100L, "c", 130L)).bootstrap())
                .isEqualTo(THREE);
    }

    private static MetadataOffsets of(List<String> voters, Map<String, Long> answers) {
        MetadataOffsets offsets = new MetadataOffsets(voters);
        answers.forEach(offsets::put);
        return offsets;
    }
}
