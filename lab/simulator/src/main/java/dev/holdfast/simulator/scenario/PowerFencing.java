package dev.holdfast.simulator.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The power fencing of a scripted run. Every node has the same levels, and two power supplies.
 *
 * @param levels {@code bmc} and {@code pdu}, in the order in which they are tried
 * @param powerOnAfter how long after its fence a node is switched on again; 0 if it stays off
 */
public record PowerFencing(List<String> levels, Duration powerOnAfter) {

    private static final String ON_AGAIN = "on again after ";

    public PowerFencing {
        levels = List.copyOf(levels);
    }

    /** @throws IllegalArgumentException saying how it is written */
    static PowerFencing parse(String text) {
        List<String> levels = new ArrayList<>();
        Duration powerOnAfter = Duration.ZERO;
        boolean wrong = false;
        for (String clause : text.split(",\\s*")) {
            if (clause.startsWith(ON_AGAIN)) {
                powerOnAfter = Times.parse(ON_AGAIN.strip(), clause.substring(ON_AGAIN.length()));
            } else {
                wrong |= !List.of("bmc", "pdu").contains(clause) || levels.contains(clause);
                levels.add(clause);
            }
        }
        if (wrong || levels.isEmpty()) {
            throw new IllegalArgumentException("power fencing is '" + text
                    + "'; it must name bmc, pdu or both, as in 'bmc, pdu, on again after 30 s'");
        }
        return new PowerFencing(levels, powerOnAfter);
    }
}
