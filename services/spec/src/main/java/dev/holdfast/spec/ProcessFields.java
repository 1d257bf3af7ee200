package dev.holdfast.spec;

import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlSection;
import java.math.BigDecimal;

/**
 * Reads {@code user}, {@code group}, {@code memory} and {@code cpus}: as whom a guest runs, and within which limits.
 *
 * @param runAs  null if it runs as the node does
 * @param limits null if there are none
 */
record ProcessFields(RunAs runAs, ResourceLimits limits) {

    private static final int MILLI = 3;

    static ProcessFields read(YamlSection guest, Problems problems) {
        String user = guest.text("user", null);
        String group = guest.text("group", null);
        Long memory = guest.size("memory");
        Integer cpus = milliCpus(guest);
        if (user == null && group != null) {
            guest.refuse("group", group, "needs a user: the account that the guest runs as");
        }
        return new ProcessFields(
                user == null ? null : problems.collect("", () -> new RunAs(user, group)).orElse(null),
                memory == null && cpus == null
                        ? null
                        : problems.collect("", () -> new ResourceLimits(memory, cpus)).orElse(null));
    }

    private static Integer milliCpus(YamlSection guest) {
        String text = guest.text("cpus", null);
        if (text == null) {
            return null;
        }
        try {
            return new BigDecimal(text).movePointRight(MILLI).intValueExact();
        } catch (ArithmeticException | NumberFormatException notANumber) {
            guest.refuse("cpus", text, "must be a number of processors, for example 2 or 0.5");
            return null;
        }
    }
}
