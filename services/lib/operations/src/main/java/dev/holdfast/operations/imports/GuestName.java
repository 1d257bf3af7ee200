package dev.holdfast.operations.imports;

import java.text.Normalizer;
import java.util.Locale;

/** Names from elsewhere, as guests may have them: small letters, digits and dashes. */
public final class GuestName {

    private static final int MOST = 40;

    private GuestName() {}

    public static String of(String foreign) {
        String plain = Normalizer.normalize(foreign.replace("ß", "ss"), Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-", "");
        String name = plain.substring(0, Math.min(MOST, plain.length())).replaceAll("-$", "");
        return name.isEmpty() ? "imported" : name;
    }
}
