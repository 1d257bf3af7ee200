package dev.holdfast.guard.promise;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * What one guard sends another: 92 bytes, of which the last 32 are an HMAC-SHA256 of the others.
 *
 * <p>One of kind {@link Kind#SERVING} has 8 bytes more for a clock and for each run, before the HMAC.
 *
 * @param path which of its paths the asking guard used. The answer repeats it
 * @param serving null unless it is of that kind
 */
public record Datagram(Kind kind, int path, Ask ask, ServingRuns serving) {
    static final int BYTES = 92;
    static final int MOST_BYTES = BYTES + Long.BYTES * (1 + GuestLimit.MOST);
    /** Between two guards. */
    static final int MOST_PATHS = 4;

    private static final int HMAC_BYTES = 32;
    private static final byte VERSION = 1;
    private static final int WITHOUT_LOG = 0x80;

    /** The wire carries the ordinal: append only. */
    public enum Kind {
        ASK,
        YES,
        /** The path works, but nothing is promised. */
        NO,
        /** Which guests serve. It gets no answer. A guard of release 0.4 drops it for its length. */
        SERVING
    }

    public Datagram(Kind kind, int path, Ask ask) {
        this(kind, path, ask, null);
    }

    /** @param sender the id of the sending guard's key */
    ByteBuffer write(long sender, Mac mac) {
        int size = BYTES
                + (serving == null ? 0 : Long.BYTES * (1 + serving.epochs().size()));
        ByteBuffer bytes = ByteBuffer.allocate(size).putLong(sender).put(VERSION);
        bytes.put((byte) kind.ordinal()).put((byte) path);
        bytes.put((byte) (ask.services().ordinal() | (ask.withoutLog() ? WITHOUT_LOG : 0)));
        bytes.putLong(ask.incarnation().boot()).putLong(ask.incarnation().k());
        bytes.putLong(ask.sentAt().toNanos()).putLong(ask.span().toNanos());
        bytes.putLong(ask.duration().toNanos()).putLong(ask.clock().toNanos());
        if (serving != null) {
            bytes.putLong(serving.since().toNanos());
            serving.epochs().forEach(bytes::putLong);
        }
        mac.update(bytes.array(), 0, size - HMAC_BYTES);
        return bytes.put(mac.doFinal()).flip();
    }

    static boolean hasValidSize(ByteBuffer bytes) {
        return bytes.remaining() >= BYTES
                && bytes.remaining() <= MOST_BYTES
                && (bytes.remaining() - BYTES) % Long.BYTES == 0;
    }

    /** The id of the key that a datagram of the right size claims. */
    static long senderOf(ByteBuffer bytes) {
        return bytes.getLong(0);
    }

    /** Empty unless the holder of that key wrote it, in this version. */
    static Optional<Datagram> read(ByteBuffer bytes, Mac mac) {
        int signed = bytes.limit() - HMAC_BYTES;
        mac.update(bytes.array(), 0, signed);
        byte[] signature = Arrays.copyOfRange(bytes.array(), signed, bytes.limit());
        if (!MessageDigest.isEqual(mac.doFinal(), signature)
                || bytes.position(Long.BYTES).get() != VERSION) {
            return Optional.empty();
        }
        try {
            return fields(bytes, signed);
        } catch (IllegalArgumentException impossibleValue) {
            return Optional.empty();
        }
    }

    private static Optional<Datagram> fields(ByteBuffer bytes, int signed) {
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
        boolean hasRuns = bytes.position() < signed;
        return hasRuns == (kind == Kind.SERVING.ordinal())
                ? Optional.of(new Datagram(Kind.values()[kind], path, ask, hasRuns ? runs(bytes, signed) : null))
                : Optional.empty();
    }

    private static ServingRuns runs(ByteBuffer bytes, int end) {
        Duration since = Duration.ofNanos(bytes.getLong());
        List<Long> epochs = new ArrayList<>();
        while (bytes.position() < end) {
            epochs.add(bytes.getLong());
        }
        return new ServingRuns(epochs, since);
    }
}
