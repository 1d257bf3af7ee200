package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.broker.OpenTransactions.Open;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which transactions a coordinator aborts. */
class OpenTransactionsTest {

    private static final Open OURS = new Open("holdfast-quorum-p1-1", Long.MAX_VALUE, List.of("__consumer_offsets"));
    private static final Open REPORT = new Open("x", 0, List.of("operator.commands", "guest.reports"));
    private static final Open COMMAND = new Open("y", 0, List.of("operator.commands"));
    private static final Open ELSEWHERE = new Open("z", 0, List.of("orders"));

    private final OpenTransactions transactions = new OpenTransactions();

    @Test
    void theLimitGoesByWhoWaitsAndNotByTheDateOfTheStart() {
        List<Open> all = List.of(OURS, REPORT, COMMAND, ELSEWHERE);

        assertThat(transactions.overdue(all, Duration.ofSeconds(100))).isEmpty();
        assertThat(transactions.overdue(all, Duration.ofSeconds(102))).isEmpty();
        assertThat(transactions.overdue(all, Duration.ofSeconds(103))).containsExactly(OURS, REPORT);
        assertThat(transactions.overdue(all, Duration.ofHours(1))).containsExactly(OURS, REPORT, COMMAND);
    }

    @Test
    void eachTransactionOfAProducerHasItsOwnAge() {
        for (int second = 0; second < 20; second++) {
            Open next = new Open(OURS.id(), second, OURS.topics());
            assertThat(transactions.overdue(List.of(next), Duration.ofSeconds(second)))
                    .isEmpty();
        }
    }

    @Test
    void aTransactionIsAbandonedWhenItsProcessHasLeftOrAnotherHasTheTask() {
        assertThat(OpenTransactions.isAbandoned(OURS, group(member("p2", false))))
                .isTrue();
        assertThat(OpenTransactions.isAbandoned(OURS, group(member("p1", false), member("p2", true))))
                .isTrue();
    }

    @Test
    void itIsNotWhileItsProcessDecidesOrHandsOverOrNothingIsKnown() {
        assertThat(OpenTransactions.isAbandoned(OURS, group(member("p1", true), member("p2", false))))
                .isFalse();
        assertThat(OpenTransactions.isAbandoned(OURS, group(member("p1", false), member("p2", false))))
                .isFalse();
        assertThat(OpenTransactions.isAbandoned(OURS, group().setErrorCode(Errors.NOT_COORDINATOR.code())))
                .isFalse();
        assertThat(OpenTransactions.isAbandoned(COMMAND, group())).isFalse();
    }

    static DescribedGroup group(Member... members) {
        return new DescribedGroup().setAssignmentEpoch(5).setMembers(List.of(members));
    }

    static Member member(String process, boolean decides) {
        List<TaskIds> task = List.of(new TaskIds().setSubtopologyId("0").setPartitions(List.of(0)));
        return new Member()
                .setMemberId(process)
                .setProcessId(process)
                .setMemberEpoch(5)
                .setAssignment(
                        decides ? new Assignment().setActiveTasks(task) : new Assignment().setStandbyTasks(task));
    }
}
