package dev.holdfast.console.history;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Lane;
import java.util.Comparator;
import java.util.List;

/**
 * The lanes that a page draws.
 *
 * @param leftOut says how many it does not draw; empty if it draws all
 */
record LaneChoice(List<Lane> lanes, String leftOut) {

    static final int MOST = 30;

    /** For a guest or node its own lane. Else those with a change: nodes first, then the guests that changed last. */
    static LaneChoice of(Lanes all, Scope scope) {
        if (scope.name() != null) {
            List<Lane> own = all.lanes().stream()
                    .filter(lane -> lane.name().equals(scope.name()) && lane.guest() == (scope.guest() != null))
                    .toList();
            return new LaneChoice(own, own.isEmpty() ? "The journal has nothing about it in this time." : "");
        }
        List<Lane> changed = all.lanes().stream()
                .filter(lane -> lane.spans().getLast().from().isAfter(all.from()))
                .toList();
        List<Lane> drawn = changed.stream()
                .sorted(Comparator.comparing(Lane::guest)
                        .thenComparing(lane -> lane.spans().getLast().from(), Comparator.reverseOrder()))
                .limit(MOST)
                .sorted(Comparator.comparing(Lane::guest).thenComparing(Lane::name))
                .toList();
        String said = (changed.isEmpty() ? "No node or guest changed in this time. " : "")
                + leftOut(changed.size() - drawn.size(), "with an earlier change")
                + leftOut(all.lanes().size() - changed.size(), "without a change");
        return new LaneChoice(drawn, said.strip());
    }

    private static String leftOut(int count, String which) {
        String lanes = count == 1 ? "1 lane " + which + " is" : count + " lanes " + which + " are";
        return count == 0 ? "" : lanes + " left out. ";
    }
}
