package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.storage.restore.ThinFile;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes one file of a snapshot into an empty file, and leaves a hole for each block of zeros. */
final class SparseOutput extends OutputStream {

    static final int BLOCK = ThinFile.BLOCK;
    private static final byte[] ZEROS = new byte[BLOCK];

    private final FileChannel file;
    private final long length;
    private final Progress progress;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK);
    private long written;
    /** Kept, so that it is not taken for a failure of the target. */
    private IOException failure;

    private SparseOutput(FileChannel file, long length, Progress progress) {
        this.file = file;
        this.length = length;
        this.progress = progress;
    }

    /** @throws SnapshotDamaged if it does not have that length */
    static void fetch(Repository repository, String id, String path, long length, FileChannel to, Progress progress)
            throws IOException, BackupException, InterruptedException {
        SparseOutput output = new SparseOutput(to, length, progress);
        try {
            repository.dump(id, path, output);
        } catch (BackupException failed) {
            if (output.failure != null) {
                throw output.failure;
            }
            throw failed;
        }
        output.finish();
    }

    /** The same for a file that is here already. */
    static void copy(Path from, long length, FileChannel to, Progress progress) throws IOException {
        SparseOutput output = new SparseOutput(to, length, progress);
        Files.copy(from, output);
        output.finish();
    }

    private void finish() throws IOException {
        writeBlock();
        if (written < length) {
            throw new SnapshotDamaged("a file has " + written + " of its " + length + " bytes");
        }
        if (file.size() < length) {
            file.write(ByteBuffer.allocate(1), length - 1);
        }
    }

    static boolean isZeros(byte[] bytes, int length) {
        return Arrays.equals(bytes, 0, length, ZEROS, 0, length);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        int taken = 0;
        while (taken < count) {
            int step = Math.min(count - taken, block.remaining());
            block.put(bytes, offset + taken, step);
            taken += step;
            if (!block.hasRemaining()) {
                writeBlock();
            }
        }
    }

    private void writeBlock() throws IOException {
        try {
            block.flip();
            if (written + block.limit() > length) {
                throw new SnapshotDamaged("a file is longer than its " + length + " bytes");
            }
            if (!isZeros(block.array(), block.limit())) {
                while (block.hasRemaining()) {
                    file.write(block, written + block.position());
                }
            }
            written += block.limit();
            block.clear();
            progress.at("restoring", written, length);
        } catch (IOException failed) {
            failure = failed;
            throw failed;
        }
    }
}
