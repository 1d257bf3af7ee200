package dev.holdfast.console.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RolesTest {

    private record Reader(String name, Role role, String token) implements Visitor {
        @Override
        public ClusterAccess connect() {
            throw new AssertionError("the cluster was asked");
        }
    }

    private static Request request(String key, String word) {
        return new Request("/", Map.of(key, word, "guest", "db"), new Reader("nurse", Role.LOOK, "token"));
    }

    @ParameterizedTest
    @EnumSource
    void aReaderOpensNoScreenLineOrLog(ViewKind kind) {
        assertThatThrownBy(() -> ViewKind.of(request("of", kind.word()))).isInstanceOf(Refusal.class);
    }

    @ParameterizedTest
    @EnumSource
    void aReaderStartsNoTask(Task task) {
        assertThatThrownBy(() -> request("do", task.word()).visitor().require(task.role()))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void aTaskNeedsTheRoleThatTheClusterAsksOfTheCommandLine() {
        Map.<Task, OperatorCommand.Request>of(
                        Task.DISARM, new OperatorCommand.Disarm(Duration.ofHours(1)),
                        Task.ARM, new OperatorCommand.Arm(),
                        Task.REBOOT, new OperatorCommand.RebootCluster(null, false),
                        Task.CANCEL_REBOOT, new OperatorCommand.CancelReboot(),
                        Task.BALANCE, new OperatorCommand.SetBalancing(BalancePolicy.DEFAULT),
                        Task.END_BALANCING, new OperatorCommand.SetBalancing(null),
                        Task.RESTORE, new OperatorCommand.DeclareGuest("db"),
                        Task.COPY_ISO, new OperatorCommand.RequestIso("a", IsoAction.SEND, "a.iso", 1, ""),
                        Task.DELETE_ISO, new OperatorCommand.RequestIso("a", IsoAction.DELETE, "a.iso", 1, ""))
                .forEach((task, request) ->
                        assertThat(task.role()).as(task.word()).isEqualTo(Role.neededFor(request)));
    }
}
