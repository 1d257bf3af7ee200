package dev.holdfast.node.service;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Looks now and then how full the disk of the log is, in a thread of its own: a disk that hangs keeps nobody else waiting. */
public final class LogDiskWatch implements AutoCloseable {

    private static final Duration EVERY = Duration.ofSeconds(30);

    private final Path folder;
    private final Thread thread;
    private volatile Room newest;

    /** @param free bytes that the node may still write */
    public record Room(long size, long free) {}

    /** @param folder of the node's broker; there is none on a node that is no voter */
    LogDiskWatch(Path folder) {
        this.folder = folder;
        this.thread = Thread.ofPlatform().daemon().name("log-disk-watch").start(this::watch);
    }

    /** What was found last; empty before the first look is over, or if nothing is to be found. */
    Optional<Room> newest() {
        return Optional.ofNullable(newest);
    }

    private void watch() {
        try {
            while (true) {
                newest = look();
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private Room look() {
        try {
            FileStore disk = Files.getFileStore(folder);
            return new Room(disk.getTotalSpace(), disk.getUsableSpace());
        } catch (IOException notThere) {
            return null;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
