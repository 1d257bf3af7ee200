package dev.holdfast.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.scenario.Guests;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SecretsTest {

    @Test
    void theNameOfAnotherGuestIsNotMasked() {
        Secrets secrets = Secrets.NONE.with(
                List.of(declared("web", "shop-database"), declared("shop-database", "marked-value")),
                ClusterState.EMPTY);

        assertThat(secrets.masked("shop-database: marked-value")).isEqualTo("shop-database: (masked)");
    }

    @Test
    void onlyTheNewestOfTheEarlierSpecificationsAreKept() {
        List<Decision> many = IntStream.rangeClosed(0, Secrets.MOST_EARLIER)
                .mapToObj(number -> declared("db", "value-%04d".formatted(number)))
                .toList();
        Secrets secrets = Secrets.NONE
                .with(many, ClusterState.EMPTY)
                .with(List.of(declared("db", "the-newest")), ClusterState.EMPTY);

        assertThat(secrets.masked("value-0000 value-0001 the-newest")).isEqualTo("value-0000 (masked) (masked)");
    }

    private static Decision declared(String name, String value) {
        GuestSpec plain = Guests.named(name);
        return new Decision(
                1,
                null,
                new GuestEvent.GuestDeclared(
                        name,
                        plain.toBuilder()
                                .set(GuestSpec::name, name)
                                .set(GuestSpec::environment, Map.of("ANYTHING", value))
                                .set(GuestSpec::address, null)
                                .set(GuestSpec::maxDataLoss, null)
                                .build()));
    }
}
