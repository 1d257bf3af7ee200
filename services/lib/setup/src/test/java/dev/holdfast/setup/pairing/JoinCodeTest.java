package dev.holdfast.setup.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JoinCodeTest {

    @Test
    void caseDashesAndLookAlikesDoNotMatter() {
        String code = Stream.generate(() -> JoinCode.random().text())
                .filter(text -> text.contains("0") && text.contains("1")).findFirst().orElseThrow();

        assertThat(code).matches("(\\w{4}-){5}\\w{4}");
        assertThat(JoinCode.parse(code.toLowerCase(Locale.ROOT).replace('-', ' ').replace('0', 'o').replace('1', 'l')).text()).isEqualTo(code);
        assertThat(JoinCode.parse(code.replace('-', '–').replace('1', 'I')).text()).isEqualTo(code);
    }

    @Test
    void everySingleWrongCharacterIsNoticed() {
        String code = JoinCode.random().text().replace("-", "");
        for (int at = 0; at < code.length(); at++) {
            for (String wrong : "0123456789ABCDEFGHJKMNPQRSTUVWXYZ?".replace(code.substring(at, at + 1), "").split("")) {
                String typed = code.substring(0, at) + wrong + code.substring(at + 1);
                assertThatThrownBy(() -> JoinCode.parse(typed)).hasMessageContaining("typing error");
            }
        }
        assertThatThrownBy(() -> JoinCode.parse(code.substring(1))).hasMessageContaining("23 characters and must have 24");
    }
}
