package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RunAs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Asks the accounts that every Linux has. */
class AccountLookupTest {

    private static final long NOBODYS_NUMBER = 3_999_999_123L;

    @Test
    void aNameIsItsNumbersHere() throws Exception {
        Account root = AccountLookup.of(RunAs.builder().set(RunAs::user, "root").build());

        assertThat(root.user()).isZero();
        assertThat(root.group()).isZero();
        assertThat(root.groups()).contains(0L);
        assertThat(AccountLookup.of(RunAs.builder().set(RunAs::user, "0").build())).isEqualTo(root);
    }

    @Test
    void aNamedGroupIsTheOnlyOne() throws Exception {
        assertThat(AccountLookup.of(RunAs.builder()
                .set(RunAs::user, "root")
                .set(RunAs::group, "daemon")
                .build())).isEqualTo(new Account(0, 1, List.of()));
    }

    @Test
    void aNumberNeedsNoEntry() throws Exception {
        String number = Long.toString(NOBODYS_NUMBER);

        assertThat(AccountLookup.of(RunAs.builder().set(RunAs::user, number).build()))
                .isEqualTo(new Account(NOBODYS_NUMBER, NOBODYS_NUMBER, List.of()));
        assertThat(AccountLookup.of(RunAs.builder()
                .set(RunAs::user, number)
                .set(RunAs::group, "0")
                .build())).isEqualTo(new Account(NOBODYS_NUMBER, 0, List.of()));
    }

    @Test
    void anUnknownNameSaysWhatToDo() {
        assertThatThrownBy(() -> AccountLookup.of(RunAs.builder().set(RunAs::user, "no-such-user").build()))
                .isInstanceOf(InvalidGuestSpec.class)
                .hasMessage("user 'no-such-user' does not exist on this node:"
                        + " create it, on every node with the same number");
        assertThatThrownBy(() -> AccountLookup.of(RunAs.builder()
                .set(RunAs::user, "root")
                .set(RunAs::group, "no-such-group")
                .build()))
                .isInstanceOf(InvalidGuestSpec.class)
                .hasMessageStartingWith("group 'no-such-group' does not exist on this node");
        assertThatThrownBy(() -> AccountLookup.of(RunAs.builder().set(RunAs::user, "9999999999").build()))
                .isInstanceOf(InvalidGuestSpec.class);
    }
}
