package dev.holdfast.core.message;

import dev.holdfast.core.guest.GuestSpec;
import java.time.Instant;
import java.util.List;

/**
 * A guest declared or changed, on {@code guest.specs} under the guest's name. A tombstone removes the guest.
 *
 * @param commandId the command that this answers to, a UUID chosen by the writer; the answer names it
 * @param at the writer's wall clock, for people
 * @param earlier what a removed guest of that name left, for the new one to go on with; null to begin with an empty volume.
 *     It says nothing about a guest that is there
 * @param fresh whether the replicas of a new guest may replace those of the removed one; otherwise those are kept as branches
 * @param changes what the writer changed, for people, without secrets; empty if it does not say
 * @param seen what the writer changed to get {@code spec}, so that only those keys count; null to replace whatever is there
 * @param onlyNew whether it is refused if the guest exists
 */
public record GuestSpecChange(
        String commandId, String who, String why, Instant at, GuestSpec spec, EarlierData earlier, boolean fresh,
        List<String> changes, GuestSpec seen, boolean onlyNew)
        implements Message {

    public GuestSpecChange {
        changes = List.copyOf(changes);
    }

    /** One that does not say what it changes. */
    public GuestSpecChange(
            String commandId, String who, String why, Instant at, GuestSpec spec, EarlierData earlier, boolean fresh) {
        this(commandId, who, why, at, spec, earlier, fresh, List.of(), null, false);
    }

    /** One that gives up nothing of a removed guest. */
    public GuestSpecChange(String commandId, String who, String why, Instant at, GuestSpec spec, EarlierData earlier) {
        this(commandId, who, why, at, spec, earlier, false);
    }

    /** One that begins with an empty volume, or is there already. */
    public GuestSpecChange(String commandId, String who, String why, Instant at, GuestSpec spec) {
        this(commandId, who, why, at, spec, null);
    }

    public GuestSpecChange withSpec(GuestSpec other) {
        return new GuestSpecChange(commandId, who, why, at, other, earlier, fresh, changes, seen, onlyNew);
    }

    @Override
    public String summary() {
        return who + " declares " + spec.name() + ": " + why;
    }
}
