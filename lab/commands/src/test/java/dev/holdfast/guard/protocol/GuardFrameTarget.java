package dev.holdfast.guard.protocol;

import dev.holdfast.lab.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The frames on the guard's socket, in both directions. */
@NullMarked
public final class GuardFrameTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        return IntStream.range(0, 40)
                .mapToObj(tag -> ByteBuffer.allocate(100).put((byte) tag).array())
                .toList();
    }

    @Override
    public void parse(byte[] input, Path folder) {
        try {
            Frames.request(ByteBuffer.wrap(input));
        } catch (MalformedFrame _) {
            // Refused.
        }
        try {
            Frames.reply(ByteBuffer.wrap(input));
        } catch (MalformedFrame _) {
            // Refused.
        }
    }
}
