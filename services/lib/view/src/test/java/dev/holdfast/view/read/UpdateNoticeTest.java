package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpdateNoticeTest {

    @Test
    void eachNodeIsNamedWithTheLeastThatItsUpdateNeeds() {
        List<Notice> notices =
                Notice.ofUpdates(Map.of("a", "guard", "b", "reload", "c", "restart", "d", "reload"), true);

        assertThat(notices.stream().map(Notice::sentence))
                .satisfiesExactly(
                        restart -> assertThat(restart)
                                .contains("is due on c:", "systemctl restart")
                                .doesNotContain("reload"),
                        reload -> assertThat(reload)
                                .contains("is due on b, d:", "a reload is enough", "systemctl reload"),
                        guard -> assertThat(guard)
                                .contains("the guard", "on a.", "when it suits you")
                                .doesNotContain("is due"));
    }
}
