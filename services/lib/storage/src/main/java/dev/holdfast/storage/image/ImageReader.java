package dev.holdfast.storage.image;

import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.WrongContent;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;

/** Reads the blocks of a stored image, best in their order. The last one is filled up with zeros. For one thread. */
public final class ImageReader implements Closeable {

    static final ByteBuffer ZEROS = ByteBuffer.wrap(Blocks.ZEROS).asReadOnlyBuffer();

    private final ImageStore store;
    private final Image image;
    private final ByteBuffer buffer = ByteBuffer.allocate(Blocks.BLOCK);
    private int number = -1;
    private Page page;
    private BlockFile data;

    public ImageReader(ImageStore store, Image image) {
        this.store = store;
        this.image = image;
    }

    Page pageOf(int block) throws IOException {
        int wanted = block / Image.PAGE;
        if (wanted != number) {
            close();
            page = store.read(image, wanted);
            number = wanted;
        }
        return page;
    }

    /** Valid until the next call. */
    ByteBuffer read(int block) throws IOException {
        if (pageOf(block).version(block) == Page.HOLE) {
            return ZEROS.duplicate();
        }
        if (Page.checksum(stored(block)) != page.sum(block)) {
            throw store.unreadable(
                    image,
                    number,
                    new WrongContent("'%s' block %d is damaged in %s".formatted(image.path(), block, data.path())));
        }
        return buffer;
    }

    /** Whether the block has exactly these bytes. */
    public boolean holds(int block, ByteBuffer bytes) throws IOException {
        return pageOf(block).version(block) == Page.HOLE
                ? bytes.equals(ZEROS)
                : Page.checksum(bytes) == page.sum(block) && bytes.equals(stored(block));
    }

    private ByteBuffer stored(int block) throws IOException {
        try {
            if (data == null) {
                data = BlockFile.toRead(store.folder(image.path(), number).data());
            }
            return data.read(page.slot(block), buffer);
        } catch (IOException failed) {
            throw store.unreadable(image, number, failed);
        }
    }

    /** The whole image, holes as zeros. Closing it closes this reader. */
    public InputStream stream() {
        return Channels.newInputStream(new ReadableByteChannel() {
            private int next;
            private ByteBuffer rest = ByteBuffer.allocate(0);

            @Override
            public int read(ByteBuffer into) throws IOException {
                if (!rest.hasRemaining()) {
                    if (next == Blocks.count(image.size())) {
                        return -1;
                    }
                    rest = ImageReader.this.read(next).limit(Blocks.length(image.size(), next++));
                }
                int length = Math.min(into.remaining(), rest.remaining());
                into.put(rest.slice(rest.position(), length));
                rest.position(rest.position() + length);
                return length;
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() throws IOException {
                ImageReader.this.close();
            }
        });
    }

    @Override
    public void close() throws IOException {
        if (data != null) {
            data.close();
            data = null;
        }
    }
}
