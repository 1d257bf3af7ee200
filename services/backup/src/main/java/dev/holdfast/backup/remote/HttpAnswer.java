package dev.holdfast.backup.remote;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Locale;

/** An answer of HTTP/1.1 (RFC 9112) on a connection that ends after it. The stream is its body, and fails if that is cut or too long. */
final class HttpAnswer extends InputStream {

    private static final int MOST_LINE_BYTES = 16 * 1024;
    private static final int MOST_HEADERS = 200;
    private static final long UNTIL_THE_END = Long.MAX_VALUE;

    private final InputStream in;
    private final long mostBytes;
    private int status;
    private boolean hasMoreChunks;
    /** Of the body, or of the present chunk. */
    private long left;

    private long taken;

    /** Reads the head. */
    HttpAnswer(InputStream connection, long mostBytes) throws IOException {
        this.in = new BufferedInputStream(connection);
        this.mostBytes = mostBytes;
        do {
            readHead();
        } while (status < 200);
    }

    int status() {
        return status;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (left == 0 && hasMoreChunks) {
            if (taken > 0 && !line().isEmpty()) {
                throw malformed();
            }
            left = number(line().split(";", 2)[0], 16);
            hasMoreChunks = left > 0;
        }
        if (left == 0) {
            return -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, left));
        if (count < 0 && left != UNTIL_THE_END) {
            throw cut();
        }
        left -= left == UNTIL_THE_END ? 0 : count;
        taken += Math.max(0, count);
        if (taken > mostBytes) {
            throw new ProtocolException("its answer is larger than the limit of " + mostBytes + " bytes");
        }
        return count;
    }

    private void readHead() throws IOException {
        String first = line();
        if (!first.matches("(?s)HTTP/1\\.\\d \\d{3}( .*)?")) {
            throw malformed();
        }
        status = Integer.parseInt(first.substring(9, 12));
        left = UNTIL_THE_END;
        int headers = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] header = line.toLowerCase(Locale.ROOT).split(":", 2);
            if (++headers > MOST_HEADERS) {
                throw malformed();
            }
            if (header.length == 2 && header[0].equals("content-length")) {
                left = number(header[1], 10);
            }
            hasMoreChunks |=
                    header.length == 2 && header[0].equals("transfer-encoding") && header[1].contains("chunked");
        }
        if (hasMoreChunks || status == 204) {
            left = 0;
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw cut();
            }
            if (line.length() == MOST_LINE_BYTES) {
                throw malformed();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static long number(String text, int radix) throws ProtocolException {
        if (!text.strip().matches(radix == 10 ? "\\d{1,15}" : "\\p{XDigit}{1,15}")) {
            throw malformed();
        }
        return Long.parseLong(text.strip(), radix);
    }

    private static EOFException cut() {
        return new EOFException("it closed the connection before the end of its answer");
    }

    private static ProtocolException malformed() {
        return new ProtocolException("its answer is not HTTP");
    }
}
