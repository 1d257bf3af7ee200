package dev.holdfast.console.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.messaging.security.Role;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EditFormTest {

    private final TaskController tasks =
            new TaskController(SampleReadings.CONFIG, SampleReadings::well, new Acts(), new Jobs(Path.of("none")));

    private static Request request(Role role, String keys) {
        return new Request(
                "/task", Map.of("do", "edit", "keys", keys, "guest", "billing"), SampleReadings.visitor(role));
    }

    @Test
    void theFormHasThePresentValuesButNoSecretAndTheOneKeyFormStays() {
        assertThat(tasks.ask(request(Role.ADMINISTRATE, "all")).body())
                .contains("name=\"replication.interval\" value=\"20s\"")
                .doesNotContain(SampleReadings.SECRET);
        assertThat(tasks.ask(request(Role.ADMINISTRATE, "")).body()).contains("name=\"key\"", "name=\"value\"");
    }

    @Test
    void aFormWithoutAChangeStartsNothing() {
        assertThat(tasks.send(request(Role.ADMINISTRATE, "all")).body()).contains("You have changed no value.");
    }

    @Test
    void onlyAnAdministratorOpensOrSendsIt() {
        assertThatThrownBy(() -> tasks.ask(request(Role.OPERATE, "all"))).isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> tasks.send(request(Role.OPERATE, "all"))).isInstanceOf(Refusal.class);
    }
}
