package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.spec.yaml.YamlSection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A guest as a file or a program describes it.
 *
 * @param namesState whether the description has requestedState; without it, a guest that somebody has stopped stays stopped
 */
@NullMarked
public record WantedGuest(GuestSpec spec, boolean namesState) {
    /** @param fields from which the specification was read */
    public static WantedGuest of(GuestSpec spec, YamlSection fields) {
        return new WantedGuest(spec, fields.names().contains("requestedState"));
    }

    /** @param known null if there is no such guest */
    public GuestSpec specFor(@Nullable GuestState known) {
        return known == null || namesState ? spec : spec.with(GuestSpec::requestedState, known.requested());
    }
}
