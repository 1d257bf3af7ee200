package dev.holdfast.cluster.factor;

import dev.holdfast.messaging.security.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * The secret of one second factor. The person's app gets its first part. The second makes recovery codes and signs
 * tickets, and never leaves the voters and the administrator.
 */
public record FactorKey(String hex) {

    public static final int RECOVERY_CODES = 10;

    private static final int APP_BYTES = 20;
    private static final int ALL_BYTES = APP_BYTES + 32;
    private static final int RECOVERY_BYTES = 10;
    private static final long STEP_SECONDS = 30;
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{" + 2 * ALL_BYTES + "}");

    public FactorKey {
        if (!HEX.matcher(hex).matches()) {
            throw new IllegalArgumentException("the key of a second factor has " + ALL_BYTES + " bytes");
        }
    }

    public static FactorKey random() {
        byte[] bytes = new byte[ALL_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new FactorKey(HexFormat.of().formatHex(bytes));
    }

    /** By which the access list names it. */
    public String id() {
        return Sha256.hex(part(0, ALL_BYTES));
    }

    /** What a person types into an app that has no camera. */
    public String forApp() {
        return Base32.toBase32String(part(0, APP_BYTES));
    }

    /** What the QR code says. Names of clusters and people need no escaping. */
    public String uri(String cluster, String person) {
        return "otpauth://totp/Holdfast-%1$s:%2$s?secret=%3$s&issuer=Holdfast-%1$s"
                .formatted(cluster, person, forApp());
    }

    static long stepAt(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), STEP_SECONDS);
    }

    /** RFC 6238 with SHA-1, six digits and 30 s: the only kind that every app makes. */
    String code(long step) {
        byte[] mac = mac(
                "HmacSHA1",
                part(0, APP_BYTES),
                ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int number = ByteBuffer.wrap(mac).getInt(mac[mac.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }

    /** Each has 80 bits, written as {@code ABCD-EFGH-IJKL-MNOP}. */
    public List<String> recoveryCodes() {
        return IntStream.range(0, RECOVERY_CODES)
                .mapToObj(index -> Base32.toBase32String(Arrays.copyOf(sign("recovery " + index), RECOVERY_BYTES)))
                .map(code -> code.replaceAll("(.{4})(?!$)", "$1-"))
                .toList();
    }

    byte[] sign(String text) {
        return mac("HmacSHA256", part(APP_BYTES, ALL_BYTES), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Takes the same time wherever the two differ. */
    static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] part(int from, int to) {
        return HexFormat.of().parseHex(hex, 2 * from, 2 * to);
    }

    private static byte[] mac(String algorithm, byte[] key, byte[] message) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac.doFinal(message);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has " + algorithm, impossible);
        }
    }

    @Override
    public String toString() {
        return "key of factor " + id();
    }
}
