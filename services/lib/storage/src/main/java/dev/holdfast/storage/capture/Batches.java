package dev.holdfast.storage.capture;

import dev.holdfast.host.file.Workers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;

/** Hands tasks to workers some hundreds at a time, so that a task for each file of a volume takes little memory. */
@NullMarked
public final class Batches {
    private static final int MOST_FILES = 1024;
    private static final long MOST_BYTES = 2 << 20;

    private final Workers workers;
    private final Runnable afterEach;
    private final List<Callable<Void>> tasks = new ArrayList<>();
    private int files;
    private long bytes;

    /** @param afterEach runs on the caller's thread when a batch is done */
    public Batches(Workers workers, Runnable afterEach) {
        this.workers = workers;
        this.afterEach = afterEach;
    }

    /** @param file what the task holds in memory until its batch is done */
    public void add(LiveFile file, Callable<Void> task) throws IOException {
        tasks.add(task);
        skip(file);
    }

    /** Counts a file that needs no task, but that the caller holds until the batch is done. */
    public void skip(LiveFile file) throws IOException {
        bytes += file.path().length() + file.attributes().extendedBytes();
        if (++files >= MOST_FILES || bytes > MOST_BYTES) {
            finish();
        }
    }

    public void finish() throws IOException {
        workers.run(tasks);
        afterEach.run();
        tasks.clear();
        files = 0;
        bytes = 0;
    }
}
