package dev.holdfast.cli.guest;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.view.Failure;
import org.junit.jupiter.api.Test;

class GuestAddTest {

    @Test
    void moreGuestsThanAClusterIsMadeForAreRefused() {
        assertThatCode(() -> GuestAdd.requireRoom(GuestLimit.MOST - 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> GuestAdd.requireRoom(GuestLimit.MOST))
                .isInstanceOf(Failure.class).hasMessageContaining("has 200 guests, and the limit is 200");
    }
}
