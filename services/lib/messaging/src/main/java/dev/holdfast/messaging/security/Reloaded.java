package dev.holdfast.messaging.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is made of some files, made anew when one of them has changed. A file that cannot be used leaves in force what was before. */
final class Reloaded<T> {

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTls.class);

    private final List<Path> files;
    private final Supplier<T> read;
    private final BinaryOperator<T> succession;
    private List<FileTime> writtenAt;
    private T present;

    /**
     * @param read throws if the files cannot be used; so does this at the first time
     * @param succession from what was in force and what was read, what is in force now
     */
    Reloaded(List<Path> files, Supplier<T> read, BinaryOperator<T> succession) {
        this.files = List.copyOf(files);
        this.read = read;
        this.succession = succession;
        this.writtenAt = times();
        this.present = read.get();
    }

    synchronized T newest() {
        List<FileTime> now = times();
        if (!now.equals(writtenAt)) {
            writtenAt = now;
            try {
                present = succession.apply(present, read.get());
                LOG.info("certificates were read anew from {}", files);
            } catch (RuntimeException unusable) {
                LOG.error("certificates in {} cannot be used, the previous ones stay in use: {}", files, unusable.toString());
            }
        }
        return present;
    }

    /** Those of files that are not there are the epoch. */
    private List<FileTime> times() {
        List<FileTime> times = new ArrayList<>();
        for (Path file : files) {
            try {
                times.add(Files.getLastModifiedTime(file));
            } catch (IOException missing) {
                times.add(FileTime.fromMillis(0));
            }
        }
        return times;
    }
}
