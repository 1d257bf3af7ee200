package dev.holdfast.console.act;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MaskedSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.state.GuestState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Takes secrets out of free text: a guest's program may repeat in an error what its specification gave it. */
final class Secrets {

    /** Shorter values are ordinary words and numbers more often than secrets. */
    private static final int SHORTEST_VALUE = 8;

    private static final int SHORTEST_PASSWORD = 4;

    private Secrets() {}

    /** @param guest whom the text is about; null if it is about no guest */
    static String masked(String text, GuestState guest) {
        if (text == null || text.isEmpty()) {
            return "";
        }
        String masked = text;
        for (String value : guest == null ? List.<String>of() : values(guest.spec())) {
            masked = masked.replace(value, Passwords.MASK);
        }
        return Passwords.masked(masked);
    }

    /** The longest first, as one may hold another. */
    private static List<String> values(GuestSpec spec) {
        List<String> values = new ArrayList<>();
        MaskedSpec.of(spec, password -> {
            values.add(password);
            return Passwords.MASK;
        });
        spec.environment().values().stream().filter(value -> value.length() >= SHORTEST_VALUE).forEach(values::add);
        if (spec.probe() instanceof ProbeSpec.Sql sql) {
            values.add(sql.url());
        }
        // Masking a guest's own name would hide whom the text is about, and tell that the name is the secret.
        values.removeIf(value -> value.length() < SHORTEST_PASSWORD || spec.name().contains(value));
        values.sort(Comparator.comparing(String::length).reversed());
        return values;
    }
}
