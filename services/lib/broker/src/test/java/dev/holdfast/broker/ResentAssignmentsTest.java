package dev.holdfast.broker;

import static dev.holdfast.broker.OpenTransactionsTest.group;
import static dev.holdfast.broker.OpenTransactionsTest.member;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;
import org.junit.jupiter.api.Test;

/** With a stand-in for Kafka's coordinator, which has named the tasks once and does not name them again. */
class ResentAssignmentsTest {

    private static final List<TaskIds> TASK =
            List.of(new TaskIds().setSubtopologyId("0").setPartitions(List.of(0)));

    @Test
    void aMemberThatMissedThatItDecidesIsToldAgain() {
        StreamsGroupHeartbeatResponseData answer = answer(group(member("p1", true)), List.of(), List.of());

        assertThat(answer.activeTasks()).singleElement().returns(List.of(0), ids -> ids.partitions());
        assertThat(answer.standbyTasks()).isEmpty();
        assertThat(answer.warmupTasks()).isEmpty();
    }

    @Test
    void aMemberThatMissedThatItNoLongerDecidesIsToldAgain() {
        assertThat(answer(group(member("p1", false)), TASK, List.of()).activeTasks())
                .isEmpty();
    }

    @Test
    void aMemberThatHasItsTasksOrDoesNotNameThemIsToldNothing() {
        assertThat(answer(group(member("p1", true)), TASK, List.of()).activeTasks())
                .isNull();
        assertThat(answer(group(member("p1", true)), null, null).activeTasks()).isNull();
    }

    @Test
    void ifTheGroupCannotBeDescribedTheMemberIsMadeToAskAgain() {
        DescribedGroup unknown = group().setErrorCode(Errors.NOT_COORDINATOR.code());

        assertThat(answer(unknown, List.of(), TASK).errorCode()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
    }

    private StreamsGroupHeartbeatResponseData answer(
            DescribedGroup group, List<TaskIds> active, List<TaskIds> standby) {
        GroupCoordinator kafka = (GroupCoordinator) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupCoordinator.class},
                (_, method, _) -> CompletableFuture.completedFuture(
                        method.getName().equals("streamsGroupDescribe")
                                ? List.of(group)
                                : new StreamsGroupHeartbeatResult(
                                        new StreamsGroupHeartbeatResponseData().setMemberEpoch(5), Map.of(), 0, 0, 0)));
        StreamsGroupHeartbeatRequestData request = new StreamsGroupHeartbeatRequestData()
                .setGroupId("holdfast-quorum")
                .setMemberId("p1")
                .setActiveTasks(active)
                .setStandbyTasks(standby);
        return new ResentAssignments()
                .around(kafka)
                .streamsGroupHeartbeat(null, request)
                .join()
                .data();
    }
}
