package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MachineAddressesTest {

    @Test
    void onlyAddressesThatOthersCanReachAreNamedWithIpv4First() {
        assertThat(MachineAddresses.reachable(List.of(
                        "127.0.0.1",
                        "::1",
                        "fe80::5054:ff:fe12:3456%4",
                        "2001:db8::7",
                        "169.254.3.4",
                        "10.0.0.23",
                        "<b>",
                        "web.example",
                        "")))
                .containsExactly("10.0.0.23", "2001:db8::7");
    }

    @Test
    void theBridgesOfAContainerHostDoNotFillTheList() {
        List<String> many =
                IntStream.range(17, 217).mapToObj(net -> "172." + net + ".0.1").toList();

        assertThat(MachineAddresses.reachable(many)).isEqualTo(many.subList(0, 4));
    }
}
