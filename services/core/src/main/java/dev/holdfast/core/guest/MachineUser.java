package dev.holdfast.core.guest;

import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The user numbers that commands assign to new VMs, in the key {@code user}. They need no account. The range is far above those of
 * accounts and containers, and low enough for the user namespace of a backup proof.
 */
@NullMarked
public final class MachineUser {
    public static final long FIRST = 250_000_000;
    public static final int COUNT = 1_000_000;

    private MachineUser() {}

    /** Empty for a program, and for a VM with no user or with an account that a person chose. */
    public static OptionalLong assigned(GuestSpec spec) {
        RunAs account = spec.runAs();
        if (spec.machine() == null
                || account == null
                || account.group() != null
                || !Character.isDigit(account.user().charAt(0))) {
            return OptionalLong.empty();
        }
        long number = Long.parseLong(account.user());
        return number >= FIRST && number < FIRST + COUNT ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** The account that a person chose. An assigned number is none: it is for QEMU alone, on a node that runs as root. */
    public static Optional<RunAs> chosen(GuestSpec spec) {
        return assigned(spec).isPresent() ? Optional.empty() : Optional.ofNullable(spec.runAs());
    }
}
