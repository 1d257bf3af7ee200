package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A mounted file system. Its mount point is text, as the locale may have no path for it. */
public record Mount(String source, String mountPoint, String type) {

    /** All that this process sees. */
    public static List<Mount> all() throws IOException {
        return parse(new String(Files.readAllBytes(Path.of("/proc/self/mounts")), StandardCharsets.UTF_8));
    }

    static List<Mount> parse(String table) {
        return Stream.of(table.split("\n"))
                .map(line -> line.split(" "))
                .map(fields -> new Mount(unescape(fields[0]), unescape(fields[1]), fields[2]))
                .toList();
    }

    /** The escapes of getmntent(3). */
    private static String unescape(String field) {
        return field.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
    }

    /** Whether it is mounted at that folder or below. */
    public boolean isIn(String folder) {
        return (mountPoint + "/").startsWith(folder + "/");
    }
}
