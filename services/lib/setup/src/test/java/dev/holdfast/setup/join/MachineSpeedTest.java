package dev.holdfast.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.setup.node.GuestsWish;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineSpeedTest {
    @ParameterizedTest
    @CsvSource({"2.0, 1, true", "1.0, 10, true", "0.99, 1, false", "2.0, 11, false"})
    void aLeaderNeedsBothACoreAndAQuickDisk(double cores, int fsyncMillis, boolean mayLead) {
        MachineSpeed speed = new MachineSpeed(cores, Duration.ofMillis(fsyncMillis));

        assertThat(speed.mayLead()).isEqualTo(mayLead);
        assertThat(speed.says("c")).contains(mayLead ? "fast enough" : "too slow");
        assertThat(speed.says("c").contains("Give it an SSD")).isEqualTo(fsyncMillis > 10);
    }

    @Test
    void aGreetingCarriesAWishAboutGuestsAndOnlyTheLastReleaseSharesIt() {
        Greeting plain = Greeting.ofNew("c", "10.0.0.3");
        Greeting small = plain.with(GuestsWish.NO_GUESTS);
        assertThat(Greeting.read(small.fields())).isEqualTo(small);
        assertThat(plain.fields()).as("release 0.3 takes only protocol 1").doesNotContainEntry("protocol", "1");

        Map<String, String> older = new HashMap<>(plain.fields());
        older.put("protocol", "1");
        assertThat(Greeting.read(older)).as("of release 0.4").isEqualTo(plain);
        older.remove("wish");
        assertThatThrownBy(() -> Greeting.read(older)).as("of release 0.3").hasMessageContaining("different releases");
    }
}
