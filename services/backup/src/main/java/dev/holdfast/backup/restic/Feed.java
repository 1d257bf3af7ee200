package dev.holdfast.backup.restic;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes a stream of a known length to restic's stdin. restic stores whatever it has read when stdin ends, so stdin is closed only after
 * a whole stream.
 */
final class Feed {

    private final Repository.Writer writer;
    private final long length;
    private volatile long written;
    private volatile boolean waitsForRestic;
    private volatile boolean resticLeft;
    private volatile String problem;

    Feed(Repository.Writer writer, long length) {
        this.writer = writer;
        this.length = length;
    }

    /** Returns when the stream has ended, whole or not. */
    void writeTo(OutputStream stdin) {
        try {
            writer.writeTo(new Counted(stdin));
            if (written != length) {
                throw new IOException("it has " + written + " bytes instead of " + length);
            }
            toRestic(stdin, OutputStream::close);
            waitsForRestic = true;
        } catch (IOException | RuntimeException failed) {
            problem = resticLeft ? null : Objects.requireNonNullElse(failed.getMessage(), failed.toString());
        }
    }

    /** Why the source gave no whole stream. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    boolean waitsForSource() {
        return !waitsForRestic;
    }

    private void toRestic(OutputStream stdin, Repository.Writer step) throws IOException {
        waitsForRestic = true;
        try {
            step.writeTo(stdin);
        } catch (IOException closed) {
            resticLeft = true;
            throw closed;
        }
        waitsForRestic = false;
    }

    /** Leaves stdin open when the writer closes it. */
    private final class Counted extends OutputStream {

        private final OutputStream stdin;

        Counted(OutputStream stdin) {
            this.stdin = stdin;
        }

        @Override
        public void write(int next) throws IOException {
            write(new byte[] {(byte) next}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            if (written + count > length) {
                throw new IOException("it has more than " + length + " bytes");
            }
            toRestic(stdin, out -> out.write(bytes, offset, count));
            written += count;
        }
    }
}
