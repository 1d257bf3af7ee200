package dev.holdfast.operations.local;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** How much room files take, holes not counted. By du(1): another process can be left behind if a disk is slow or hangs. */
public final class DiskUsage {

    private static final int WITHIN_SECONDS = 1;
    private static final Pattern LINE = Pattern.compile("(\\d{1,18})\t([^\0]+)\0");

    private DiskUsage() {}

    /**
     * Bytes of a folder and of what is in it down to that depth, on its file system. Left out is what takes less than 1 MiB or
     * was not measured within a second.
     */
    public static Map<Path, Long> of(Path folder, int depth) {
        Map<Path, Long> sizes = new HashMap<>();
        try {
            Command du = Command.of("du", "-0axD", "-B1", "-t1M", "-d" + depth, "--", folder.toString());
            LINE.matcher(du.within(Duration.ofSeconds(WITHIN_SECONDS)).run().output()).results()
                    .forEach(line -> sizes.put(Path.of(line.group(2)), Long.valueOf(line.group(1))));
        } catch (IOException | InvalidPathException notMeasured) {
            // What is known so far is all there is.
        }
        return sizes;
    }
}
