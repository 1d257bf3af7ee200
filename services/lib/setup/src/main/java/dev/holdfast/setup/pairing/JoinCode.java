package dev.holdfast.setup.pairing;

import dev.holdfast.view.Failure;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;

/** The secret that a person carries from one machine to another: 110 random bits and a checksum, in Crockford's base 32. */
public final class JoinCode {

    /** How long a machine waits for others with one code. */
    public static final Duration VALID = Duration.ofHours(1);

    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int RANDOM_CHARACTERS = 22;
    private static final int LENGTH = RANDOM_CHARACTERS + 2;
    /** A prime below 32 * 32: one wrong character, or two neighbours swapped, always change the remainder. */
    private static final int MODULUS = 1021;

    private final String secret;

    private JoinCode(String secret) {
        this.secret = secret;
    }

    public static JoinCode random() {
        StringBuilder secret = new StringBuilder();
        new SecureRandom().ints(RANDOM_CHARACTERS, 0, ALPHABET.length()).forEach(digit -> secret.append(ALPHABET.charAt(digit)));
        return new JoinCode(secret.toString());
    }

    /**
     * Reads a code in any case, with or without dashes and blanks. O counts as 0, I and L as 1.
     *
     * @throws Failure if it is mistyped; the message does not repeat it
     */
    public static JoinCode parse(String typed) {
        String text = typed.toUpperCase(Locale.ROOT).replaceAll("[\\p{Pd}\\h\\s]", "").replace('O', '0').replaceAll("[IL]", "1");
        String remedy = " Compare it with the line that the other host printed";
        if (text.length() != LENGTH) {
            throw Failure.badInput("the code has " + text.length() + " characters and must have " + LENGTH + "." + remedy);
        }
        JoinCode code = new JoinCode(text.substring(0, RANDOM_CHARACTERS));
        if (!text.matches("[" + ALPHABET + "]+") || !text.endsWith(code.checksum())) {
            throw Failure.badInput("the code has a typing error." + remedy);
        }
        return code;
    }

    /** In groups of four. */
    public String text() {
        return (secret + checksum()).replaceAll("(.{4})(?!$)", "$1-");
    }

    byte[] secret() {
        return secret.getBytes(StandardCharsets.US_ASCII);
    }

    private String checksum() {
        int base = ALPHABET.length();
        int remainder = secret.chars().map(ALPHABET::indexOf).reduce(0, (sum, digit) -> (sum * base + digit) % MODULUS);
        return "" + ALPHABET.charAt(remainder / base) + ALPHABET.charAt(remainder % base);
    }
}
