package dev.holdfast.core.guest;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes as people write them: a whole number and a unit, {@code 512MiB}. */
public final class ByteSizeText {

    /** The rule, for messages. */
    public static final String FORM = "must be a whole number and a unit, KiB, MiB, GiB or TiB, for example 512MiB";

    private static final List<String> UNITS = List.of("", "KIB", "MIB", "GIB", "TIB");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,15}) *([KMGT]?)(I?B)?");

    private ByteSizeText() {}

    /** The size; empty if it is none. K, KB and KiB all mean 1,024 bytes, as for QEMU and systemd. */
    public static Optional<Long> parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int unit = UNITS.indexOf(size.group(2).isEmpty() ? "" : size.group(2) + "IB");
        try {
            return Optional.of(Math.multiplyExact(Long.parseLong(size.group(1)), 1L << 10 * unit));
        } catch (ArithmeticException tooLarge) {
            return Optional.empty();
        }
    }

    /** In the largest unit in which it is a whole number. */
    public static String of(long bytes) {
        int unit = 0;
        long count = bytes;
        while (unit < UNITS.size() - 1 && count != 0 && count % 1024 == 0) {
            count /= 1024;
            unit++;
        }
        return count + List.of("B", "KiB", "MiB", "GiB", "TiB").get(unit);
    }

    /** To three figures at most: {@code 512 B}, {@code 1.5 KiB}, {@code 20 MiB}. Alerts store this form. */
    public static String rounded(long bytes) {
        List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < units.size() - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0 || value >= 10
                ? Math.round(value) + " " + units.get(unit)
                : String.format(Locale.ROOT, "%.1f %s", value, units.get(unit));
    }
}
