package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.spec.MaskedSpec;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.view.Failure;
import java.util.stream.Collectors;

/** Takes a specification from a person's text, or refuses it. */
public final class SpecText {

    private SpecText() {}

    /**
     * What was read.
     *
     * @throws Failure with every problem on a line of its own
     */
    public static GuestSpec accepted(GuestSpecReading reading) {
        return switch (reading) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            case GuestSpecReading.Refused refused -> throw Failure.badInput("the specification is refused:\n  "
                    + refused.problems().stream().map(Problem::toString).collect(Collectors.joining("\n  ")));
        };
    }

    /**
     * With the passwords that {@code guest show} has masked.
     *
     * @param known null for a new guest
     * @throws Failure if a mask stands for no password of that guest
     */
    public static GuestSpec unmasked(GuestSpec spec, GuestState known) {
        try {
            return MaskedSpec.restored(spec, known == null ? null : known.spec());
        } catch (InvalidGuestSpec masked) {
            throw Failure.badInput(masked.getMessage());
        }
    }
}
