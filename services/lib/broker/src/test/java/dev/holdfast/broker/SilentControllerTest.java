package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.junit.jupiter.api.Test;

class SilentControllerTest {

    private final List<String> heard = new ArrayList<>();
    private final ControllerChangeListener ofVoter2 =
            new ControllerChangeListener(2, (predecessor, epoch) -> heard.add(predecessor + " in " + epoch));

    @Test
    void aVoterSucceedsTheLastControllerThatItKnewOverElectionsWithoutAWinner() {
        elect(1, 4);
        ofVoter2.onControllerChange(new LeaderAndEpoch(OptionalInt.empty(), 5));
        elect(2, 6);

        assertThat(heard).containsExactly("1 in 6");
    }

    @Test
    void itSucceedsNobodyAtItsStartAfterItselfOrWhenAnotherOneWins() {
        elect(2, 1);
        elect(2, 2);
        elect(1, 3);
        elect(3, 4);

        assertThat(heard).isEmpty();
    }

    @Test
    void onlyAVoterThatHasNotFetchedSinceThisElectionIsSilent() {
        PartitionData epoch6 = new PartitionData()
                .setLeaderEpoch(6)
                .setCurrentVoters(List.of(
                        new ReplicaState().setReplicaId(1).setLastFetchTimestamp(-1),
                        new ReplicaState().setReplicaId(3).setLastFetchTimestamp(1_000)));
        DescribeQuorumResponseData quorum =
                new DescribeQuorumResponseData().setTopics(List.of(new TopicData().setPartitions(List.of(epoch6))));

        assertThat(SilentController.isSilent(quorum, 1, 6)).isTrue();
        assertThat(SilentController.isSilent(quorum, 3, 6)).isFalse();
        assertThat(SilentController.isSilent(quorum, 1, 5))
                .as("of an earlier election")
                .isFalse();
        assertThat(SilentController.isSilent(quorum, 4, 6)).as("no voter").isFalse();
    }

    private void elect(int voter, int epoch) {
        ofVoter2.onControllerChange(new LeaderAndEpoch(OptionalInt.of(voter), epoch));
    }
}
