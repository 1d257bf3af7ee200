package dev.holdfast.cluster.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A record that somebody wants on the log.
 *
 * @param user empty, like the password, from a node: it shows its certificate
 * @param ticket empty without a second factor
 * @param value as on the topic; empty to remove what the key names
 */
public record Submission(String user, String password, String ticket, String topic, String key, byte[] value) implements Inquiry {

    /** How long a node may take to write it to the log. */
    public static final Duration WRITE_WITHIN = Duration.ofSeconds(10);
    /** How long a client may take to send it. */
    public static final Duration ASK_WITHIN = Duration.ofSeconds(10);

    private static final int MOST_BYTES = 128 << 10;
    private static final int LONGEST_TEXT = 4096;

    static Submission read(DataInputStream in, String ticket) throws IOException {
        return new Submission(text(in), text(in), ticket, text(in), text(in), value(in));
    }

    /** Anybody may send these, on many connections at once. */
    static String text(DataInputStream in) throws IOException {
        String text = in.readUTF();
        if (text.length() > LONGEST_TEXT) {
            throw new IOException("a text of " + text.length() + " characters; the limit is " + LONGEST_TEXT);
        }
        return text;
    }

    private static byte[] value(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MOST_BYTES) {
            throw new IOException("a request of " + length + " bytes; the limit is " + MOST_BYTES);
        }
        byte[] value = in.readNBytes(length);
        if (value.length < length) {
            throw new EOFException();
        }
        return value;
    }

    @Override
    public void write(DataOutputStream out) throws IOException {
        if (ticket.isEmpty()) {
            out.writeInt(SUBMISSION);
        } else {
            out.writeInt(SUBMISSION_WITH_TICKET);
            out.writeUTF(ticket);
        }
        for (String text : List.of(user, password, topic, key)) {
            out.writeUTF(text);
        }
        out.writeInt(value.length);
        out.write(value);
        out.flush();
    }

    /** Without the password. */
    @Override
    public String toString() {
        return user + " on " + topic;
    }
}
