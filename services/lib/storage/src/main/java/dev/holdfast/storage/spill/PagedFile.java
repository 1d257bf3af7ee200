package dev.holdfast.storage.spill;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Bytes behind a small cache. The file is made only when the cache overflows. Not for several threads at once. */
public final class PagedFile {
    private static final int PAGE = 4096;
    private static final int USUAL_PAGES = 96;

    private final Spill spill;
    private final @Nullable Path existing;
    private final int mostPages;
    private final LinkedHashMap<Long, Page> pages = new LinkedHashMap<>(16, 0.75f, true);
    private @Nullable RandomAccessFile file;
    private @Nullable Page recent;
    private long length;

    private static final class Page {
        private final ByteBuffer bytes = ByteBuffer.allocate(PAGE);
        private long number;
        private boolean isDirty;
    }

    public PagedFile(Spill spill) {
        this(spill, USUAL_PAGES);
    }

    PagedFile(Spill spill, int mostPages) {
        this(spill, null, mostPages);
    }

    private PagedFile(Spill spill, @Nullable Path existing, int mostPages) {
        this.spill = spill;
        this.existing = existing;
        this.mostPages = mostPages;
    }

    /** Reads a file that does not change. It is open only during each read, so this needs no closing. */
    public static PagedFile reading(Path existing) throws IOException {
        PagedFile bytes = new PagedFile(Spill.current(), existing, USUAL_PAGES);
        bytes.length = Files.size(existing);
        return bytes;
    }

    public long length() {
        return length;
    }

    /** The position is a multiple of eight. What was never written is 0. */
    long getLong(long position) {
        return page(position).bytes.getLong((int) (position % PAGE));
    }

    void putLong(long position, long value) {
        Page page = page(position);
        page.bytes.putLong((int) (position % PAGE), value);
        page.isDirty = true;
    }

    /** Appends. */
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) {
                Page page = page(length);
                page.bytes.put((int) (length++ % PAGE), (byte) value);
                page.isDirty = true;
            }

            @Override
            public void write(byte[] bytes, int offset, int count) {
                for (int done = 0; done < count; ) {
                    int at = (int) (length % PAGE);
                    int step = Math.min(count - done, PAGE - at);
                    Page page = page(length);
                    System.arraycopy(bytes, offset + done, page.bytes.array(), at, step);
                    page.isDirty = true;
                    length += step;
                    done += step;
                }
            }
        };
    }

    public Input input() {
        return new Input();
    }

    /** Reads from a position that can be set. */
    public final class Input extends InputStream {
        private long position;

        public long position() {
            return position;
        }

        void seek(long to) {
            position = to;
        }

        @Override
        public int read() {
            return position < length ? page(position).bytes.get((int) (position++ % PAGE)) & 0xff : -1;
        }

        @Override
        public int read(byte[] into, int offset, int count) {
            if (position >= length) {
                return count == 0 ? 0 : -1;
            }
            int at = (int) (position % PAGE);
            int step = Math.min(Math.min(count, PAGE - at), available());
            System.arraycopy(page(position).bytes.array(), at, into, offset, step);
            position += step;
            return step;
        }

        @Override
        public int available() {
            return Math.clamp(length - position, 0, Integer.MAX_VALUE);
        }
    }

    private Page page(long position) {
        long number = position / PAGE;
        if (recent == null || recent.number != number) {
            recent = null;
            Page cached = pages.get(number);
            recent = cached == null ? load(number) : cached;
        }
        return recent;
    }

    private Page load(long number) {
        try {
            Page page = pages.size() < mostPages ? new Page() : evict();
            page.number = number;
            if (existing != null) {
                try (RandomAccessFile opened = new RandomAccessFile(existing.toFile(), "r")) {
                    read(opened, page);
                }
            } else if (file != null) {
                read(file, page);
            }
            pages.put(number, page);
            return page;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Page evict() throws IOException {
        Page oldest = pages.firstEntry().getValue();
        if (oldest.isDirty) {
            file = file == null ? spill.open() : file;
            file.seek(oldest.number * PAGE);
            file.write(oldest.bytes.array());
            oldest.isDirty = false;
        }
        pages.pollFirstEntry();
        Arrays.fill(oldest.bytes.array(), (byte) 0);
        return oldest;
    }

    private static void read(RandomAccessFile from, Page page) throws IOException {
        from.seek(page.number * PAGE);
        for (int done = 0, step = 0; step >= 0 && done < PAGE; done += step) {
            step = from.read(page.bytes.array(), done, PAGE - done);
        }
    }
}
