package dev.holdfast.messaging.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ConnectionPlacesTest {
    private final ConnectionPlaces places = new ConnectionPlaces(8);
    private final List<String> closed = new ArrayList<>();

    @Test
    void theAddressWithTheMostConnectionsLosesItsOldest() {
        take("admin", 0);
        IntStream.range(0, 9).forEach(number -> take("stranger", number));

        assertThat(closed).containsExactly("stranger 0", "stranger 1");
    }

    @Test
    void strangersFromManyAddressesDoNotPushOutANode() {
        take("node", 0).proven();
        take("node", 1);
        IntStream.range(0, 80).forEach(number -> take("stranger-" + number, 0));

        assertThat(closed).hasSize(73).noneMatch(name -> name.startsWith("node"));
    }

    @Test
    void aGuestCannotUseUpTheAddressOfItsNode() {
        take("node", 0).proven();
        IntStream.rangeClosed(1, 9).forEach(number -> take("node", number));

        assertThat(closed).containsExactly("node 1");
    }

    private ConnectionPlaces.Place take(String address, int number) {
        return places.take(address, () -> closed.add(address + " " + number));
    }
}
