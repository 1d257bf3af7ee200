package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.StreamFailed;
import dev.holdfast.storage.volume.VolumeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What comes before the stream of ZFS: it carries no properties of a snapshot, so this does.
 *
 * @param kind of what follows
 * @param base GUID of the snapshot the stream builds on; empty for a full copy
 * @param guid of the snapshot in the stream
 * @param children of the volume, in the order of their streams; none but in a {@link Kind#TREE}
 */
public record StreamHead(
        Kind kind, String guest, Optional<String> base, String guid, Identity identity, List<Part> children) {

    enum Kind {
        WHOLE,
        /** The rest of a stream that was cut. */
        REST,
        /** The stream of the volume and then one of each child, each in {@link Frames}. */
        TREE
    }

    /** @param base GUID of the child's snapshot that its stream builds on; empty for a full copy */
    record Part(Child child, Optional<String> base) {}

    private static final long MAGIC = 0x48465a4653000001L;
    private static final Pattern GUID = Pattern.compile("[0-9]{1,20}");

    /** Bytes that are no head. */
    static final class Invalid extends IOException {
        Invalid(String message) {
            super("stream: " + message);
        }
    }

    public void writeTo(OutputStream stream) throws IOException {
        DataOutputStream out = new DataOutputStream(stream);
        out.writeLong(MAGIC);
        out.writeByte(kind.ordinal());
        out.writeUTF(guest);
        out.writeUTF(base.orElse(""));
        out.writeUTF(guid);
        out.writeUTF(identity.encode());
        if (kind == Kind.TREE) {
            out.writeShort(children.size());
            for (Part part : children) {
                out.writeUTF(part.child().path());
                out.writeUTF(part.child().guid());
                out.writeUTF(part.base().orElse(""));
            }
        }
        out.flush();
    }

    private static List<Part> readParts(DataInputStream in) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            Child child = new Child(in.readUTF(), in.readUTF());
            String base = in.readUTF();
            if (!base.isEmpty() && !GUID.matcher(base).matches()) {
                throw new Invalid("its header is damaged");
            }
            parts.add(new Part(child, Optional.of(base).filter(id -> !id.isEmpty())));
        }
        if (parts.isEmpty() || Child.encode(parts.stream().map(Part::child).toList()).length() > Child.MAX_TEXT) {
            throw new Invalid("its header names no children, or too many");
        }
        return parts;
    }

    /**
     * @throws StreamFailed if the stream ends or fails
     * @throws Invalid if it is no head
     */
    public static StreamHead readFrom(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(stream);
        try {
            if (in.readLong() != MAGIC) {
                throw new Invalid("it does not start with the header of a ZFS increment");
            }
            int kind = in.readUnsignedByte();
            String guest = in.readUTF();
            String base = in.readUTF();
            String guid = in.readUTF();
            String identity = in.readUTF();
            boolean valid = kind < Kind.values().length
                    && VolumeName.isValid(guest)
                    && (base.isEmpty() || GUID.matcher(base).matches())
                    && GUID.matcher(guid).matches();
            if (!valid) {
                throw new Invalid("its header is damaged");
            }
            return new StreamHead(
                    Kind.values()[kind], guest, Optional.of(base).filter(id -> !id.isEmpty()), guid,
                    Identity.decode(identity),
                    Kind.values()[kind] == Kind.TREE ? readParts(in) : List.of());
        } catch (Invalid e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new Invalid(e.getMessage());
        } catch (IOException e) {
            throw new StreamFailed(e);
        }
    }
}
