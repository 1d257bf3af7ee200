package dev.holdfast.storage.capture;

import dev.holdfast.storage.capture.Capture.Change;
import dev.holdfast.storage.spill.Codec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The changed blocks of one file. Those of a file with many stay in memory. */
@NullMarked
final class ChangesCodec implements Codec<Map<Integer, Change>> {
    private static final int FEW = 64;

    @Override
    public void write(DataOutputStream out, Map<Integer, Change> changes) throws IOException {
        out.writeByte(changes.size());
        for (Map.Entry<Integer, Change> change : changes.entrySet()) {
            out.writeInt(change.getKey());
            out.writeInt(change.getValue().length());
            out.writeLong(change.getValue().offset());
        }
    }

    @Override
    public Map<Integer, Change> read(DataInputStream in) throws IOException {
        Map<Integer, Change> changes = new HashMap<>();
        for (int left = in.readByte(); left > 0; left--) {
            changes.put(in.readInt(), new Change(in.readInt(), in.readLong()));
        }
        return changes;
    }

    @Override
    public boolean staysInMemory(Map<Integer, Change> changes) {
        return changes.size() > FEW;
    }
}
