package dev.holdfast.backup.remote;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;

/** The body of an HTTP answer, which fails past a limit. It does not close its source, because that would read the rest. */
@NullMarked
public final class LimitedAnswer extends InputStream {

    /** The answer is larger than its limit. */
    public static final class TooLargeException extends IOException {

        private TooLargeException(long mostBytes) {
            super("its answer is larger than the limit of " + mostBytes + " bytes");
        }
    }

    private final InputStream body;
    private final long mostBytes;
    private long taken;

    public LimitedAnswer(InputStream body, long mostBytes) {
        this.body = body;
        this.mostBytes = mostBytes;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = body.read(bytes, offset, length);
        taken += Math.max(0, count);
        if (taken > mostBytes) {
            throw new TooLargeException(mostBytes);
        }
        return count;
    }
}
