package dev.holdfast.storage.manifest;

import dev.holdfast.storage.spill.Codec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Entries as a manifest of that form has them. */
@NullMarked
public record EntryCodec(Form form) implements Codec<Entry> {
    /** It can hold the entries of every form. */
    public static final EntryCodec COMPLETE = new EntryCodec(Form.COMPLETE);

    /** The hashes of 4 MiB. */
    static final int FEW_HASHES = 2048;

    @Override
    public void write(DataOutputStream out, Entry entry) throws IOException {
        ManifestFormat.encode(form, out, entry);
    }

    @Override
    public Entry read(DataInputStream in) throws IOException {
        return ManifestFormat.next(form, in, ManifestFormat::hashes);
    }

    /** The rest of such an entry is smaller than its hashes, so that a limit on those limits it too. */
    @Override
    public boolean staysInMemory(Entry entry) {
        return entry instanceof Entry.RegularFile file
                && file.hashes().memory() > FEW_HASHES
                && file.hashes().memory()
                        > file.path().length() + file.attributes().extendedBytes();
    }

    public static void writeAttributes(DataOutputStream out, Attributes attributes) throws IOException {
        ManifestFormat.attributes(out, attributes);
    }

    public static Attributes readAttributes(DataInputStream in) throws IOException {
        return ManifestFormat.attributes(in);
    }
}
