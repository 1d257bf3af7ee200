package dev.holdfast.operations.takeover;

import dev.holdfast.view.Failure;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a person wants done differently at a takeover.
 *
 * @param except guests that stay stopped
 * @param assignments each as {@code GUEST.KEY=VALUE}; a later one wins
 */
public record TakeoverOptions(List<String> except, List<String> assignments) {

    public TakeoverOptions {
        except = except.stream().distinct().toList();
        assignments = List.copyOf(assignments);
    }

    /** These, and then those of a later attempt. */
    public TakeoverOptions and(TakeoverOptions later) {
        return new TakeoverOptions(
                Stream.concat(except.stream(), later.except.stream()).toList(),
                Stream.concat(assignments.stream(), later.assignments.stream()).toList());
    }

    /** Refuses a name that is no guest's. */
    void requireKnown(Collection<String> guests) {
        String known = "the guests are " + String.join(", ", guests);
        for (String name : except) {
            if (!guests.contains(name)) {
                throw Failure.badInput("--except " + name + ": " + known);
            }
        }
        for (String assignment : assignments) {
            if (guests.stream().noneMatch(name -> assignment.startsWith(name + "."))) {
                throw Failure.badInput("--set " + assignment + ": must be GUEST.KEY=VALUE, and " + known);
            }
        }
    }

    /** As {@code guest set} takes them. */
    List<String> assignmentsOf(String guest) {
        return assignments.stream()
                .filter(assignment -> assignment.startsWith(guest + "."))
                .map(assignment -> assignment.substring(guest.length() + 1))
                .toList();
    }
}
