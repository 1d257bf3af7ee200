package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.ClusterResource;
import org.junit.jupiter.api.Test;

class ClusterIdCheckTest {

    private static final String OWN = "OwnOwnOwnOwnOwnOwnOwnQ";
    private static final String OTHER = "OtherOtherOtherOtherOQ";
    private static final byte[] DATA = {1, 2};

    private final List<Failure> reported = new ArrayList<>();
    private final ClusterIdCheck check = new ClusterIdCheck(
            new ClusterConfig(
                    "clinic",
                    OWN,
                    new Net("127.77"),
                    List.of("a", "b", "c"),
                    "fast",
                    Optional.empty(),
                    Optional.empty()),
            reported::add);

    @Test
    void recordsOfTheOwnClusterPassUnchanged() {
        check.onUpdate(new ClusterResource(OWN));

        assertThat(check.serialize("topic", DATA)).isSameAs(DATA);
        assertThat(check.deserialize("topic", DATA)).isSameAs(DATA);
        assertThat(reported).isEmpty();
    }

    @Test
    void afterAnotherClusterNothingPassesEvenIfTheOwnOneIsBack() {
        check.onUpdate(new ClusterResource(OTHER));
        check.onUpdate(new ClusterResource(OTHER));
        check.onUpdate(new ClusterResource(OWN));

        assertThatThrownBy(() -> check.serialize("topic", null)).isInstanceOf(Failure.class);
        assertThatThrownBy(() -> check.deserialize("topic", DATA))
                .hasMessageContainingAll("another cluster", OWN, OTHER);
        assertThat(reported).hasSize(1);
    }
}
