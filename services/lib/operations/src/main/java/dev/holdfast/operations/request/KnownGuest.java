package dev.holdfast.operations.request;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.util.Map;

/** Looks a guest up in the present state. */
public final class KnownGuest {

    private KnownGuest() {}

    /**
     * The guest.
     *
     * @throws Failure naming the guests there are
     */
    public static GuestState named(ClusterAccess access, String name) {
        return named(new StateReader(access).stateOrEmpty().guests(), name);
    }

    /** As above, of the guests there are. */
    public static GuestState named(Map<String, GuestState> guests, String name) {
        GuestState guest = guests.get(name);
        if (guest == null) {
            throw Failure.badInput("no guest '" + name + "'; "
                    + (guests.isEmpty() ? "there are none" : "the guests are " + String.join(", ", guests.keySet())));
        }
        return guest;
    }
}
