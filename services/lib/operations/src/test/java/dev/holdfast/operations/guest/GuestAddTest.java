package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GuestAddTest {

    @Test
    void moreGuestsThanAClusterIsMadeForAreRefused() {
        assertThatCode(() -> GuestDeclaration.requireRoom(GuestLimit.MOST - 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> GuestDeclaration.requireRoom(GuestLimit.MOST))
                .isInstanceOf(Failure.class).hasMessageContaining("has 200 guests, and the limit is 200");
    }

    @Test
    void anImportKeepsToTheLimitOfGuests() {
        Map<String, GuestState> full = new HashMap<>();
        IntStream.range(0, GuestLimit.MOST).forEach(number -> full.put("guest-" + number, null));

        assertThatThrownBy(() -> new FirstStart(null, null).isDeclared("shop", full)).hasMessageContaining("the limit is 200");
    }
}
