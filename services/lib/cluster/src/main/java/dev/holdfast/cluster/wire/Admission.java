package dev.holdfast.cluster.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;

/** A voter's answer to a password and a code. */
public sealed interface Admission {

    /** @param factor the id of the factor whose code it was */
    record Granted(String ticket, String factor, Instant until, int recoveryCodesLeft) implements Admission {
        @Override
        public String toString() {
            return "a ticket until " + until;
        }
    }

    /** The password is enough for this person. */
    record NotNeeded() implements Admission {}

    /** The name or the password is wrong. The code was not looked at. */
    record WrongPassword() implements Admission {}

    /** The password is right, and the code is not. The reason is whole sentences. */
    record Refused(String reason) implements Admission {}

    /** The code could not be checked. */
    record Unknown(String reason) implements Admission {}

    static Admission read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case 'G' -> new Granted(in.readUTF(), in.readUTF(), Instant.ofEpochSecond(in.readLong()), in.readInt());
            case 'N' -> new NotNeeded();
            case 'P' -> new WrongPassword();
            case 'R' -> new Refused(in.readUTF());
            default -> new Unknown(in.readUTF());
        };
    }

    default void write(DataOutputStream out) throws IOException {
        switch (this) {
            case Granted granted -> {
                out.writeByte('G');
                out.writeUTF(granted.ticket());
                out.writeUTF(granted.factor());
                out.writeLong(granted.until().getEpochSecond());
                out.writeInt(granted.recoveryCodesLeft());
            }
            case NotNeeded _ -> out.writeByte('N');
            case WrongPassword _ -> out.writeByte('P');
            case Refused(String reason) -> {
                out.writeByte('R');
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
