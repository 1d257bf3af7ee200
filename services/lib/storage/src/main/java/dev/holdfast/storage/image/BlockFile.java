package dev.holdfast.storage.image;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Blocks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file that is read and written in blocks. */
record BlockFile(Path path, FileChannel channel) implements Closeable {

    static BlockFile toRead(Path path) throws IOException {
        return new BlockFile(path, FileChannel.open(path));
    }

    static BlockFile toWrite(Path path) throws IOException {
        return new BlockFile(
                path,
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /** The buffer is left with fewer bytes than a block at the end of the file. */
    ByteBuffer read(int block, ByteBuffer into) throws IOException {
        into.clear();
        int read = 0;
        while (read >= 0 && into.hasRemaining()) {
            read = channel.read(into, (long) block * Blocks.BLOCK + into.position());
        }
        return into.flip();
    }

    void write(int block, ByteBuffer bytes) throws IOException {
        ByteBuffer rest = bytes.slice();
        while (rest.hasRemaining()) {
            channel.write(rest, (long) block * Blocks.BLOCK + rest.position());
        }
    }

    void resize(long size) throws IOException {
        if (channel.truncate(size).size() < size) {
            channel.write(ByteBuffer.allocate(1), size - 1);
        }
    }

    /** Does nothing on a file system without holes. */
    void discard(int block, int count) throws IOException {
        String name = Names.absolute(path);
        try (FileCalls calls = new FileCalls()) {
            int file = calls.open(FileCalls.ABSOLUTE, name, FileCalls.WRITE);
            try {
                calls.punchHole(file, (long) block * Blocks.BLOCK, (long) count * Blocks.BLOCK, name);
            } finally {
                FileCalls.close(file);
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
