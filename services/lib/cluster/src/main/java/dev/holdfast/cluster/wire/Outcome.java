package dev.holdfast.cluster.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** What became of a request. */
public sealed interface Outcome {

    record Written(long offset) implements Outcome {}

    record Refused(String reason) implements Outcome {}

    /** Whether it was written is not known. To ask again does no harm: ids and versions count once. */
    record Unknown(String reason) implements Outcome {}

    /** Refused because of the time of its ticket. A voter with another clock may take it. */
    record OutOfTime(String reason) implements Outcome {}

    static Outcome read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case 'W' -> new Written(in.readLong());
            case 'R' -> new Refused(in.readUTF());
            case 'T' -> new OutOfTime(in.readUTF());
            default -> new Unknown(in.readUTF());
        };
    }

    default void write(DataOutputStream out) throws IOException {
        switch (this) {
            case Written(long offset) -> {
                out.writeByte('W');
                out.writeLong(offset);
            }
            case Refused(String reason) -> {
                out.writeByte('R');
                out.writeUTF(reason);
            }
            case OutOfTime(String reason) -> {
                out.writeByte('T');
                out.writeUTF(reason);
            }
            case Unknown(String reason) -> {
                out.writeByte('U');
                out.writeUTF(reason);
            }
        }
        out.flush();
    }
}
