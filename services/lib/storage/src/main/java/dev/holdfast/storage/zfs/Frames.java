package dev.holdfast.storage.zfs;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Several streams one behind the other, where the end of one can be seen: pieces of at most {@link #MAX} bytes, each
 * behind its length; a length of 0 ends a stream.
 */
final class Frames {

    private static final int MAX = 64 * 1024;

    private Frames() {}

    /** Writes one stream; {@link Writer#end} ends it and leaves what is below open. */
    static final class Writer extends FilterOutputStream {

        private final DataOutputStream to;

        Writer(OutputStream to) {
            super(to);
            this.to = new DataOutputStream(to);
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length; done += MAX) {
                int piece = Math.min(MAX, length - done);
                to.writeInt(piece);
                to.write(bytes, from + done, piece);
            }
        }

        void end() throws IOException {
            to.writeInt(0);
            to.flush();
        }
    }

    /** Reads one stream to its end. */
    static final class Reader extends InputStream {

        private final DataInputStream from;
        private final boolean last;
        private int left;
        private boolean ended;

        /**
         * @param last whether nothing may follow: its end is seen only once what is below has ended in order, so that
         *     whoever reads it knows everything before it to be as it was sent
         */
        Reader(InputStream from, boolean last) {
            this.from = new DataInputStream(from);
            this.last = last;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (left == 0 && !ended) {
                begin();
            }
            if (ended) {
                return -1;
            }
            int read = from.read(bytes, offset, Math.min(length, left));
            if (read < 0) {
                throw new EOFException("the stream ends in the middle of a piece");
            }
            left -= read;
            return read;
        }

        private void begin() throws IOException {
            left = from.readInt();
            if (left < 0 || left > MAX) {
                throw new StreamHead.Invalid("a piece of it has " + left + " bytes");
            }
            ended = left == 0;
            if (ended && last && from.read() >= 0) {
                throw new StreamHead.Invalid("bytes after its end");
            }
        }
    }
}
