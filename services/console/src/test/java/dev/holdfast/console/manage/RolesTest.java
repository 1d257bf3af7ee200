package dev.holdfast.console.manage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.read.ClusterAccess;
import java.util.Map;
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
}
