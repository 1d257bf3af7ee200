package dev.holdfast.core.decide.order;

import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** The guests that cannot run without another one. */
@NullMarked
public final class Dependents {

    private Dependents() {}

    /** Those that should run and require that guest, also through others. */
    public static SortedSet<String> of(ClusterState state, String guest) {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> required = new ArrayDeque<>(List.of(guest));
        while (!required.isEmpty()) {
            String next = required.remove();
            for (String name : state.guestsNaming(next)) {
                GuestState other = Objects.requireNonNull(state.guests().get(name));
                if (other.isWanted() && other.spec().requires().contains(next) && found.add(name)) {
                    required.add(name);
                }
            }
        }
        return found;
    }

    /** The answer to a command that stops that guest, with those that stop with it. */
    public static Reason named(ClusterState state, String guest, Reason answer) {
        SortedSet<String> others = of(state, guest);
        return others.isEmpty() || !state.hasRules(RulesVersion.V5)
                ? answer
                : Reason.of(
                        "with-dependents",
                        "%s. These guests require it, and stay down without it: %s",
                        answer,
                        String.join(", ", others));
    }
}
