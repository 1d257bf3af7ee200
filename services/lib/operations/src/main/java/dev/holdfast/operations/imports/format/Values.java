package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;

/**
 * Reads the values of a description. An unknown value is refused, and never means the default.
 *
 * @param source the description's name, for messages
 */
record Values(String source) {

    private static final List<String> YES = List.of("1", "yes", "on", "true");
    private static final List<String> NO = List.of("0", "no", "off", "false");
    private static final int HIGHEST_VLAN = 4094;

    /** Without what pasting brings: no-break spaces, full-width letters and invisible characters. */
    static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replaceAll("\\p{Cf}", "")
                .strip();
    }

    long number(String field, String text) {
        if (!text.matches("[0-9]{1,15}")) {
            throw refusal(field, text, "a whole number");
        }
        return Long.parseLong(text);
    }

    int count(String field, String text, int most) {
        long count = number(field, text);
        if (count < 1 || count > most) {
            throw refusal(field, text, "1 to " + most);
        }
        return (int) count;
    }

    int cpus(String field, String text) {
        return count(field, text, 288);
    }

    int vlan(String field, String text) {
        return count(field, text, HIGHEST_VLAN);
    }

    long bytes(String field, String amount, String unit) {
        long each = Units.bytes(unit).orElseThrow(() -> refusal(field + " unit", unit, "for example KiB, MiB or GiB"));
        long count = number(field, amount);
        if (count > Long.MAX_VALUE / each) {
            throw refusal(field, amount + " " + unit, "at most 16 TiB");
        }
        return count * each;
    }

    boolean flag(String field, String text) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!YES.contains(word) && !NO.contains(word)) {
            throw refusal(field, text, "1 or 0, yes or no, true or false");
        }
        return YES.contains(word);
    }

    /** In small letters. */
    String word(String field, String text, String... known) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!List.of(known).contains(word)) {
            throw refusal(field, text, "one of " + String.join(", ", known));
        }
        return word;
    }

    /** Also without hyphens, as libvirt allows, with VirtualBox's braces, or with VMware's spaces. */
    String uuid(String field, String text) {
        String digits = text.toLowerCase(Locale.ROOT).replaceAll("[-{} ]", "");
        if (!digits.matches("[0-9a-f]{32}")) {
            throw refusal(field, text, "a uuid of 32 hexadecimal digits");
        }
        return digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    }

    Failure refusal(String field, String text, String wanted) {
        return Failure.badInput("%s: %s '%s' must be %s".formatted(source, field, text, wanted));
    }
}
