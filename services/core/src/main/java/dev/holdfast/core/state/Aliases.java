package dev.holdfast.core.state;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.StorageEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which guest a name meant, and when. A guest is known for life by its storage name, which is its first name unless that
 * was taken. So two decisions are about one guest if their names stood for one storage name.
 *
 * @param all oldest first
 */
public record Aliases(List<Alias> all) {

    public static final Aliases NONE = new Aliases(List.of());

    /** So many that have ended are remembered. */
    static final int ENDED_KEPT = 256;

    public Aliases {
        all = List.copyOf(all);
    }

    /** What these decisions say, the oldest first. */
    public static Aliases of(Iterable<Decision> decisions) {
        Aliases aliases = NONE;
        for (Decision decision : decisions) {
            aliases = aliases.after(decision.event(), decision.sequence());
        }
        return aliases;
    }

    /** The storage name that the name stood for in that decision. */
    public String storageName(String guest, long decision) {
        return newest(alias -> alias.holds(guest, decision))
                .map(Alias::storedAs)
                .orElse(guest);
    }

    /** That of the guest which has the name, or else of the one that was removed under it, or else the name itself. */
    public String storageName(String guest) {
        return newest(alias ->
                        alias.guest().equals(guest) && guestOf(alias.storedAs()).equals(guest))
                .map(Alias::storedAs)
                .orElse(guest);
    }

    /** The newest name of the guest with that storage name. */
    public String guestOf(String storageName) {
        return newest(alias -> alias.storedAs().equals(storageName))
                .map(Alias::guest)
                .orElse(storageName);
    }

    /** Whether a name in that decision meant the guest that a person means by this one now. */
    public boolean isSame(String then, long decision, String now) {
        return storageName(then, decision).equals(storageName(now));
    }

    /** After the decision of that number; this very one if it says nothing about names. */
    public Aliases after(Event event, long decision) {
        return switch (event) {
            case StorageEvent.GuestRenamed renamed ->
                ended(renamed.from(), decision - 1).begun(renamed.guest(), renamed.storedAs(), decision);
            case GuestEvent.GuestDeclared declared
            when declared.spec().storedAs() != null && !isOpen(declared.guest()) ->
                begun(declared.guest(), declared.spec().storedAs(), decision);
            case GuestEvent.GuestRemoved removed -> ended(removed.guest(), decision);
            default -> this;
        };
    }

    private Optional<Alias> newest(Predicate<Alias> wanted) {
        return all.reversed().stream().filter(wanted).findFirst();
    }

    private boolean isOpen(String guest) {
        return newest(alias -> alias.holds(guest, Long.MAX_VALUE)).isPresent();
    }

    private Aliases begun(String guest, String storedAs, long decision) {
        return new Aliases(Stream.concat(all.stream(), Stream.of(new Alias(guest, storedAs, decision, null)))
                .toList());
    }

    private Aliases ended(String guest, long decision) {
        if (!isOpen(guest)) {
            return this;
        }
        List<Alias> next = new ArrayList<>(all);
        next.replaceAll(alias -> alias.holds(guest, Long.MAX_VALUE)
                ? new Alias(guest, alias.storedAs(), alias.since(), decision)
                : alias);
        List<Alias> over = next.stream().filter(alias -> alias.until() != null).toList();
        if (over.size() > ENDED_KEPT) {
            next.remove(over.getFirst());
        }
        return new Aliases(next);
    }
}
