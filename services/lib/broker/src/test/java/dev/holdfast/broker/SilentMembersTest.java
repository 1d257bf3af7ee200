package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;
import org.junit.jupiter.api.Test;

/** With a stand-in for Kafka's coordinator, which answers as it is told. */
class SilentMembersTest {

    private final Deque<DescribedGroup> answers = new ArrayDeque<>();
    private final List<StreamsGroupHeartbeatRequestData> requests = new ArrayList<>();
    private final SilentMembers members = new SilentMembers((GroupCoordinator) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {GroupCoordinator.class},
            (_, method, arguments) -> CompletableFuture.completedFuture(
                    method.getName().equals("streamsGroupDescribe")
                            ? List.of(answers.remove())
                            : heard(arguments[1]))));

    @Test
    void onlyTheMemberOfTheSilentNodeLeavesOnceTheGroupIsLoaded() {
        answers.add(new DescribedGroup().setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code()));
        answers.add(groupOf("a", "ab", "a-streams", "b"));

        members.remove("a", () -> true);

        assertThat(requests)
                .containsExactly(new StreamsGroupHeartbeatRequestData()
                        .setGroupId("holdfast-quorum")
                        .setMemberId("member of a")
                        .setMemberEpoch(-1));
    }

    @Test
    void nobodyLeavesIfTheSilentNodeWasNoMember() {
        answers.add(groupOf("b", "c"));

        members.remove("a", () -> true);

        assertThat(requests).isEmpty();
    }

    @Test
    void aNodeThatIsBackKeepsItsMember() {
        answers.add(groupOf("a", "b"));

        members.remove("a", () -> false);

        assertThat(requests).isEmpty();
    }

    @Test
    void whenNothingIsDecidedTheMemberWithTheTaskIsInTheWayOrElseOneThatIsBehind() {
        Member behind = OpenTransactionsTest.member("a", false).setMemberEpoch(4);
        Member standby = OpenTransactionsTest.member("b", false);
        Member deciding = OpenTransactionsTest.member("c", true);

        assertThat(SilentMembers.inTheWay(OpenTransactionsTest.group(behind, standby, deciding)))
                .containsExactly(deciding);
        assertThat(SilentMembers.inTheWay(OpenTransactionsTest.group(behind, standby)))
                .containsExactly(behind);
        assertThat(SilentMembers.inTheWay(OpenTransactionsTest.group(standby))).isEmpty();
    }

    private static DescribedGroup groupOf(String... nodes) {
        return new DescribedGroup()
                .setMembers(Stream.of(nodes)
                        .map(node -> new Member()
                                .setMemberId("member of " + node)
                                .setClientId(node + "-streams-StreamThread-1-consumer"))
                        .toList());
    }

    private StreamsGroupHeartbeatResult heard(Object request) {
        requests.add((StreamsGroupHeartbeatRequestData) request);
        return new StreamsGroupHeartbeatResult(new StreamsGroupHeartbeatResponseData(), Map.of(), 0, 0, 0);
    }
}
