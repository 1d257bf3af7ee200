package dev.holdfast.storage.image;

import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StreamFailed;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * The blocks in which an image differs from its base. In a stream each has its number, its version and, unless it is a hole, its
 * bytes; the number -1 ends them. The ids of the pages in the manifest cover all of that.
 */
public record ImageDelta(ImageStore store, Image base, Image image) {

    private static final int HEAD = Integer.BYTES + Long.BYTES;
    private static final int END = -1;

    /** How much data it holds, and how long its stream is. */
    public record Size(long dataBytes, long streamBytes) {}

    private interface Visitor {
        void visit(int block, long version, ImageReader reader) throws IOException;
    }

    /** An image that has shrunk is sent whole. */
    public ImageDelta {
        base = base.size() > image.size() ? Image.empty(image.path()) : base;
    }

    /** One for each image of the manifest, in its order. */
    public static List<ImageDelta> of(ImageStore store, Optional<Stored> base, Manifest manifest) {
        return manifest.images().stream()
                .map(image -> new ImageDelta(
                        store,
                        base.map(found -> found.manifest().image(image.path())).orElse(Image.empty(image.path())),
                        image))
                .toList();
    }

    /** Of all of them together. */
    public static Size size(List<ImageDelta> deltas) throws IOException {
        LongSummaryStatistics blocks = new LongSummaryStatistics();
        for (ImageDelta delta : deltas) {
            delta.forEach((_, version, _) -> blocks.accept(version == Page.HOLE ? 0 : Blocks.BLOCK));
        }
        return new Size(blocks.getSum(), blocks.getSum() + (blocks.getCount() + deltas.size()) * HEAD);
    }

    private void forEach(Visitor visitor) throws IOException {
        try (ImageReader before = new ImageReader(store, base);
                ImageReader now = new ImageReader(store, image)) {
            for (int page = 0; page < image.pages().count(); page++) {
                if (image.page(page).equals(base.page(page))) {
                    continue;
                }
                for (int block = page * Image.PAGE; block / Image.PAGE == page; block++) {
                    long version = now.pageOf(block).version(block);
                    if (version != before.pageOf(block).version(block)) {
                        visitor.visit(block, version, now);
                    }
                }
            }
        }
    }

    public void writeTo(OutputStream stream) throws IOException {
        forEach((block, version, reader) -> {
            stream.write(head(block, version));
            if (version != Page.HOLE) {
                stream.write(reader.read(block).array());
            }
        });
        stream.write(head(END, Page.HOLE));
    }

    private static byte[] head(int block, long version) {
        return ByteBuffer.allocate(HEAD).putInt(block).putLong(version).array();
    }

    /**
     * Stores the image, under the store's lock.
     *
     * @return the bytes of data that came
     */
    public long receive(InputStream stream, Steps steps, ImageWriter.Progress progress) throws IOException {
        if (image.dataBytes() > base.dataBytes()) {
            store.requireRoom(image.dataBytes() - base.dataBytes());
        }
        ByteBuffer head = ByteBuffer.allocate(HEAD);
        ByteBuffer bytes = ByteBuffer.allocate(Blocks.BLOCK);
        long received = 0;
        int last = END;
        try (ImageWriter writer = new ImageWriter(store, base, steps, progress)) {
            for (int block = fill(stream, head).getInt(0);
                    block != END;
                    block = fill(stream, head).getInt(0)) {
                if (block <= last || block >= Blocks.count(image.size())) {
                    throw new WrongContent(
                            "'%s': block %d cannot follow block %d".formatted(image.path(), block, last));
                }
                long version = head.getLong(Integer.BYTES);
                writer.put(block, version, version == Page.HOLE ? ImageReader.ZEROS : fill(stream, bytes));
                received += version == Page.HOLE ? 0 : Blocks.BLOCK;
                last = block;
            }
            if (!writer.finish(image.attributes(), image.size()).equals(image)) {
                throw new WrongContent("'" + image.path() + "': its blocks are not those of the manifest");
            }
        }
        return received;
    }

    private static ByteBuffer fill(InputStream stream, ByteBuffer buffer) throws StreamFailed {
        try {
            if (stream.readNBytes(buffer.array(), 0, buffer.capacity()) < buffer.capacity()) {
                throw new EOFException("the stream ends within an image");
            }
            return buffer;
        } catch (IOException cut) {
            throw new StreamFailed(cut);
        }
    }
}
