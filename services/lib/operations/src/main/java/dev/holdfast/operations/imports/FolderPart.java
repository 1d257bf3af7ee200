package dev.holdfast.operations.imports;

import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A folder with all that is in it. cp(1) keeps owners, modes, times, hard links, access lists, extended attributes and holes, and
 * shares blocks where the file system can.
 *
 * @param identity of what was in it when it was looked at
 */
record FolderPart(Path source, String target, long bytes, String identity) implements Part {

    private static final Pattern WRITTEN = Pattern.compile("(?m)^wchar: (\\d+)$");
    private static final long LOOK_MS = 200;

    /** @throws Failure if not all of it may be read */
    static FolderPart of(Path source, String target) {
        Measured found = measure(source);
        return new FolderPart(source, target, found.bytes, found.identity(source));
    }

    @Override
    public String identity() {
        return Files.isDirectory(source) ? measure(source).identity(source) : identity;
    }

    @Override
    public void bring(Path to, LongConsumer done) {
        Tool.Result ended = Tool.run(List.of("cp", "-a", "--reflink=auto", "--sparse=auto", "--", source + "/.", to.toString()), _ -> { },
                process -> follow(process, done));
        if (ended.status() != 0) {
            throw Failure.failed("%s could not be copied whole: %s".formatted(source, ended.said().lines().findFirst().orElse("")));
        }
    }

    /** The kernel counts what a process writes; see proc(5). */
    private static void follow(Process copying, LongConsumer done) {
        Path counters = Path.of("/proc", Long.toString(copying.pid()), "io");
        while (copying.isAlive()) {
            try {
                Matcher written = WRITTEN.matcher(Files.readString(counters));
                if (written.find()) {
                    done.accept(Long.parseLong(written.group(1)));
                }
                Thread.sleep(LOOK_MS);
            } catch (IOException ended) {
                return;
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** What there is to copy; holes are not. */
    private static final class Measured extends SimpleFileVisitor<Path> {

        private long bytes;
        private long files;
        private long newest;

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            newest = Math.max(newest, attributes.lastModifiedTime().toMillis());
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files++;
            bytes += attributes.size();
            newest = Math.max(newest, attributes.lastModifiedTime().toMillis());
            return FileVisitResult.CONTINUE;
        }

        private String identity(Path source) {
            return "%s %d %d %d".formatted(source, files, bytes, newest);
        }
    }

    private static Measured measure(Path source) {
        Measured found = new Measured();
        try {
            Files.walkFileTree(source, found);
            return found;
        } catch (IOException unreadable) {
            throw Failure.badInput(Reason.of(unreadable));
        }
    }
}
