package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Test;

class HungLeaderTest {

    private static final int HUNG = 2;
    private static final int CONTROLLER = 3;

    @Test
    void theControllerLeadsWhatTheHungBrokerLed() {
        assertThat(HungLeader.orders(HUNG, CONTROLLER, List.of(topic("beats", HUNG, 1, 2, 3), topic("events", 1, 1, 2, 3))))
                .isEqualTo(Map.of(new TopicPartition("beats", 0), List.of(3, 1, 2)));
    }

    @Test
    void whereTheControllerIsNotInSyncAnotherOneLeads() {
        assertThat(HungLeader.orders(HUNG, CONTROLLER, List.of(topic("beats", HUNG, 1, 2))))
                .isEqualTo(Map.of(new TopicPartition("beats", 0), List.of(1, 2, 3)));
    }

    @Test
    void nothingIsDoneIfNobodyElseIsInSync() {
        assertThat(HungLeader.orders(HUNG, CONTROLLER, List.of(topic("beats", HUNG, 2)))).isEmpty();
    }

    private static TopicImage topic(String name, int leader, int... inSync) {
        PartitionRegistration partition = new PartitionRegistration.Builder()
                .setReplicas(new int[] {1, 2, 3})
                .setDirectories(IntStream.range(0, 3).mapToObj(any -> Uuid.randomUuid()).toArray(Uuid[]::new))
                .setIsr(inSync)
                .setLeader(leader)
                .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
                .setLeaderEpoch(1)
                .setPartitionEpoch(1)
                .build();
        return new TopicImage(name, Uuid.randomUuid(), Map.of(0, partition));
    }
}
