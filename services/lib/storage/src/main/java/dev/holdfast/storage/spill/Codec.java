package dev.holdfast.storage.spill;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** How an item of a list is written to its file. */
public interface Codec<T> {
    /** A text of at most 21,845 characters. */
    Codec<String> TEXT = new Codec<>() {
        @Override
        public void write(DataOutputStream out, String text) throws IOException {
            out.writeUTF(text);
        }

        @Override
        public String read(DataInputStream in) throws IOException {
            return in.readUTF();
        }
    };

    void write(DataOutputStream out, T item) throws IOException;

    T read(DataInputStream in) throws IOException;

    /** True for an item that is too large to be decoded again and again. The caller must limit the memory of such items. */
    default boolean staysInMemory(T item) {
        return false;
    }
}
