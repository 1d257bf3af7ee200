package dev.holdfast.core.fence;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The GUID of a BMC, as 32 hexadecimal digits. IPMI sends all 16 bytes in reverse, SMBIOS only the first three fields, and
 * RFC 4122 none. BMCs use all three, and versions of ipmitool decode them differently.
 */
public final class BmcId {

    private static final Pattern FORM = Pattern.compile("[0-9a-fA-F]{32}");

    /** Boards on which no GUID was set say 00…0 or ff…f. */
    private static final Pattern UNSET = Pattern.compile("(.)\\1*");

    private BmcId() {}

    /** Whether that text can tell one machine from another. */
    public static boolean isId(String text) {
        return text != null
                && FORM.matcher(text).matches()
                && !UNSET.matcher(text).matches();
    }

    /** Whether both are ids, and the same one in any byte order. */
    public static boolean same(String one, String other) {
        if (!isId(one) || !isId(other)) {
            return false;
        }
        String wanted = other.toLowerCase(Locale.ROOT);
        String given = one.toLowerCase(Locale.ROOT);
        return Stream.of(given, swapped(given))
                .flatMap(id -> Stream.of(id, reversed(id), swapped(reversed(id))))
                .anyMatch(wanted::equals);
    }

    private static String swapped(String id) {
        return reversed(id.substring(0, 8))
                + reversed(id.substring(8, 12))
                + reversed(id.substring(12, 16))
                + id.substring(16);
    }

    private static String reversed(String digits) {
        StringBuilder bytes = new StringBuilder();
        for (int end = digits.length(); end > 0; end -= 2) {
            bytes.append(digits, end - 2, end);
        }
        return bytes.toString();
    }
}
