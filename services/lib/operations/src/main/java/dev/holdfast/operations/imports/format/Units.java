package dev.holdfast.operations.imports.format;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Amounts of memory with the units of libvirt and of OVF. */
final class Units {

    private static final Pattern POWER = Pattern.compile("byte\\s*\\*\\s*(2|10)\\s*\\^\\s*(\\d{1,2})");
    private static final Map<String, Long> NAMES = Map.ofEntries(
            Map.entry("b", 1L), Map.entry("byte", 1L), Map.entry("bytes", 1L),
            Map.entry("kb", 1_000L), Map.entry("k", 1L << 10), Map.entry("kib", 1L << 10), Map.entry("kilobytes", 1L << 10),
            Map.entry("mb", 1_000_000L), Map.entry("m", 1L << 20), Map.entry("mib", 1L << 20), Map.entry("megabytes", 1L << 20),
            Map.entry("gb", 1_000_000_000L), Map.entry("g", 1L << 30), Map.entry("gib", 1L << 30), Map.entry("gigabytes", 1L << 30),
            Map.entry("tb", 1_000_000_000_000L), Map.entry("t", 1L << 40), Map.entry("tib", 1L << 40));

    private Units() {}

    /** How many bytes one of them is; empty if it is unknown. */
    static Optional<Long> bytes(String unit) {
        String name = unit.strip().toLowerCase(Locale.ROOT);
        Matcher power = POWER.matcher(name);
        if (power.matches()) {
            long exponent = Long.parseLong(power.group(2));
            return power.group(1).equals("2")
                    ? Optional.of(1L << Math.min(exponent, 50))
                    : Optional.of(Math.round(Math.pow(10, Math.min(exponent, 15))));
        }
        return Optional.ofNullable(NAMES.get(name));
    }
}
