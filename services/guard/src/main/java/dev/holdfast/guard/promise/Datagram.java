package dev.holdfast.guard.promise;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.ServicesState;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * What one guard sends another: 92 bytes, of which the last 32 are an HMAC-SHA256 of the others.
 *
 * @param path which of its paths the asking guard used. The answer repeats it
 */
public record Datagram(Kind kind, int path, Ask ask) {
    static final int BYTES = 92;
    /** Between two guards. */
    static final int MOST_PATHS = 4;

    private static final int SIGNED_BYTES = 60;
    private static final byte VERSION = 1;
    private static final int WITHOUT_LOG = 0x80;

    /** The wire carries the ordinal: append only. */
    public enum Kind {
        ASK,
        YES,
        /** The path works, but nothing is promised. */
        NO
    }

    /** @param sender the id of the sending guard's key */
    ByteBuffer write(long sender, Mac mac) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(sender).put(VERSION);
        bytes.put((byte) kind.ordinal()).put((byte) path);
        bytes.put((byte) (ask.services().ordinal() | (ask.withoutLog() ? WITHOUT_LOG : 0)));
        bytes.putLong(ask.incarnation().boot()).putLong(ask.incarnation().k());
        bytes.putLong(ask.sentAt().toNanos()).putLong(ask.span().toNanos());
        bytes.putLong(ask.duration().toNanos()).putLong(ask.clock().toNanos());
        mac.update(bytes.array(), 0, SIGNED_BYTES);
        return bytes.put(mac.doFinal()).flip();
    }

    /** The id of the key that a datagram of the right size claims. */
    static long senderOf(ByteBuffer bytes) {
        return bytes.getLong(0);
    }

    /** Empty unless the holder of that key wrote it, in this version. */
    static Optional<Datagram> read(ByteBuffer bytes, Mac mac) {
        mac.update(bytes.array(), 0, SIGNED_BYTES);
        byte[] signature = Arrays.copyOfRange(bytes.array(), SIGNED_BYTES, BYTES);
        if (!MessageDigest.isEqual(mac.doFinal(), signature)
                || bytes.position(Long.BYTES).get() != VERSION) {
            return Optional.empty();
        }
        int kind = Byte.toUnsignedInt(bytes.get());
        int path = Byte.toUnsignedInt(bytes.get());
        int flags = Byte.toUnsignedInt(bytes.get());
        int services = flags & ~WITHOUT_LOG;
        if (kind >= Kind.values().length || path >= MOST_PATHS || services >= ServicesState.values().length) {
            return Optional.empty();
        }
        Ask ask = new Ask(
                new Incarnation(bytes.getLong(), bytes.getLong()),
                Duration.ofNanos(bytes.getLong()),
                Duration.ofNanos(bytes.getLong()),
                Duration.ofNanos(bytes.getLong()),
                Duration.ofNanos(bytes.getLong()),
                ServicesState.values()[services],
                (flags & WITHOUT_LOG) != 0);
        return Optional.of(new Datagram(Kind.values()[kind], path, ask));
    }
}
