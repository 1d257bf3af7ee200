package dev.holdfast.gateway;

import static dev.holdfast.gateway.TestRequests.from;
import static dev.holdfast.gateway.TestRequests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.request.Operator;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswerMemoryTest {
    private static final RequestRecord FIRST = from("ci", Role.OPERATE, "*", 1);
    private static final RequestRecord AGAIN = from("ci", Role.OPERATE, "*", 9);
    private static final String STOP = "{'id':'r1','request':'RequestStop','guest':'db'}";
    private static final RequestAnswer ACCEPTED =
            RequestAnswer.of("r1", new Operator.Answer("c1", "db", true, "db stops"), List.of());

    private final AnswerMemory memory = new AnswerMemory();

    @Test
    void theNextGatewayRepeatsTheAnswerToTheSameAccountAndRequestOnly() throws InvalidRequest {
        AnswerMemory next = new AnswerMemory();
        next.restore(memory.remember(FIRST, parse(STOP), ACCEPTED).orElseThrow().value());

        assertThat(next.recall(AGAIN, parse("{'guest':'db','why':'again','request':'RequestStop','id':'r1'}")))
                .contains(new RequestAnswer(
                        "r1", RequestAnswer.Result.ACCEPTED, "db stops", null, List.of(), "c1", true));
        assertThat(next.recall(from("other", Role.OPERATE, "*", 1), parse(STOP)))
                .isEmpty();
        assertThat(next.recall(AGAIN, parse(STOP.replace("Stop", "Start"))).map(RequestAnswer::field))
                .contains("id");
    }

    @Test
    void anIdStaysFreeOnlyIfNothingCanHaveBeenDone() throws InvalidRequest {
        memory.remember(FIRST, parse(STOP), RequestAnswer.refused("r1", null, "it would end a guest"));
        assertThat(memory.recall(AGAIN, parse(STOP))).isEmpty();

        memory.remember(
                FIRST,
                parse(STOP),
                new RequestAnswer("r1", RequestAnswer.Result.UNKNOWN, "", null, List.of(), "c1", false));
        assertThat(memory.recall(AGAIN, parse(STOP)).map(RequestAnswer::result)).contains(RequestAnswer.Result.UNKNOWN);
    }

    @Test
    void aBusyProgramPushesOutOnlyItsOwnAnswers() throws InvalidRequest {
        RequestRecord busy = from("busy", Role.OPERATE, "*", 1);
        memory.remember(FIRST, parse(STOP), ACCEPTED);
        for (int count = 1; count <= AnswerMemory.MOST + 1; count++) {
            memory.remember(busy, parse(STOP.replace("r1", "r" + count)), ACCEPTED);
        }

        assertThat(memory.recall(AGAIN, parse(STOP))).isPresent();
        assertThat(memory.recall(busy, parse(STOP))).isEmpty();
        assertThat(memory.recall(busy, parse(STOP.replace("r1", "r2")))).isPresent();
    }

    @Test
    void aRecordThatIsReadTwiceGetsOneCommandAndTwoRecordsWithoutAnIdGetTwo() throws InvalidRequest {
        ProgramRequest withoutId = parse(STOP.replace("'id':'r1',", ""));

        assertThat(RequestRunner.commandId(FIRST, withoutId))
                .isEqualTo(RequestRunner.commandId(from("ci", Role.OPERATE, "*", 1), withoutId))
                .isNotEqualTo(RequestRunner.commandId(AGAIN, withoutId));
        assertThat(RequestRunner.commandId(FIRST, parse(STOP))).isEqualTo(RequestRunner.commandId(AGAIN, parse(STOP)));
    }
}
