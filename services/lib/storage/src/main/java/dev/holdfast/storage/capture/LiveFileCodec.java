package dev.holdfast.storage.capture;

import dev.holdfast.storage.manifest.EntryCodec;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.spill.SpillMap;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Lets maps of live files spill to the disk. */
@NullMarked
public final class LiveFileCodec implements Codec<LiveFile> {
    public static SpillMap<LiveFile> newMap() {
        return newMap(Spill.current());
    }

    public static SpillMap<LiveFile> newMap(Spill spill) {
        return new SpillMap<>(new LiveFileCodec(), spill);
    }

    @Override
    public void write(DataOutputStream out, LiveFile file) throws IOException {
        out.writeUTF(file.path());
        EntryCodec.writeAttributes(out, file.attributes());
        out.writeLong(file.size());
        out.writeLong(file.ctime());
        out.writeLong(file.inode());
    }

    @Override
    public LiveFile read(DataInputStream in) throws IOException {
        return new LiveFile(in.readUTF(), EntryCodec.readAttributes(in), in.readLong(), in.readLong(), in.readLong());
    }
}
