package dev.holdfast.replication.transfer;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.lab.fuzz.FuzzTarget;
import dev.holdfast.storage.zfs.StreamHead;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Hellos, answers, chunks and the head of a ZFS stream. Each input is also tried as the content of a valid frame. */
@NullMarked
public final class TransferTarget implements FuzzTarget {
    private static final Hello HELLO =
            new Hello("db", 1, "a", new Incarnation(1, 1), "b", new Incarnation(1, 1), "1-1", List.of("1-0"));
    private static final int HEAD_BYTES = 2 * Integer.BYTES;

    private interface Parser {
        void read(DataInputStream in) throws IOException;
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        ByteArrayOutputStream zfs = new ByteArrayOutputStream();
        DataOutputStream head = new DataOutputStream(zfs);
        head.writeLong(0x48465a4653000001L);
        head.writeByte(2);
        for (String text : List.of("db", "1", "2", "1 1 1 a 1.1")) {
            head.writeUTF(text);
        }
        head.writeShort(1);
        for (String text : List.of("child", "3", "")) {
            head.writeUTF(text);
        }
        byte[] frame = frame();
        return List.of(frame, Arrays.copyOfRange(frame, HEAD_BYTES, frame.length - Integer.BYTES), zfs.toByteArray());
    }

    private static byte[] frame() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Wire.write(new DataOutputStream(bytes), HELLO);
        return bytes.toByteArray();
    }

    @Override
    public void parse(byte[] input, Path folder) throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(input);
        byte[] framed = ByteBuffer.allocate(HEAD_BYTES + input.length + Integer.BYTES)
                .put(frame(), 0, Integer.BYTES)
                .putInt(input.length)
                .put(input)
                .putInt((int) checksum.getValue())
                .array();
        attempt(framed, Wire::readOpening);
        attempt(framed, Wire::readAnswer);
        attempt(input, Wire::readOpening);
        attempt(input, StreamHead::readFrom);
        attempt(input, in -> new Chunks.In(in, _ -> {}).transferTo(OutputStream.nullOutputStream()));
    }

    private static void attempt(byte[] input, Parser parser) {
        try {
            parser.read(FuzzTarget.stream(input));
        } catch (IOException _) {
            // Refused.
        }
    }
}
