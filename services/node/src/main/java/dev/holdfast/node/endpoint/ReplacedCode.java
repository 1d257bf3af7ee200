package dev.holdfast.node.endpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a process still runs code that an update has replaced on disk. The kernel marks such files (proc(5)). */
final class ReplacedCode {

    private static final Pattern DELETED = Pattern.compile("(\\.so[.\\d]*|\\.jar|/lib/modules)(\\.dpkg-\\w+|;\\w+)? \\(deleted\\)$");
    /** Libraries unpack native code there, and remove it once it is loaded. */
    private static final String UNPACKED = " " + Path.of(System.getProperty("java.io.tmpdir")) + "/";

    private ReplacedCode() {}

    /** False also if the process is gone, or is another user's. */
    static boolean isRunBy(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<String> mapped = Files.lines(process.resolve("maps"), StandardCharsets.ISO_8859_1);
                Stream<Path> open = Files.list(process.resolve("fd"))) {
            // Of the open files only libraries count: a node also reads the files of guests.
            return mapped.anyMatch(ReplacedCode::isReplaced)
                    || open.map(ReplacedCode::target).filter(file -> file.contains("/holdfast-")).anyMatch(ReplacedCode::isReplaced);
        } catch (IOException | UncheckedIOException unknown) {
            return false;
        }
    }

    private static boolean isReplaced(String line) {
        return DELETED.matcher(line).find() && !line.contains(UNPACKED);
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }
}
