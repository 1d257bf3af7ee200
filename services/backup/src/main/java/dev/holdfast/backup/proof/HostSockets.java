package dev.holdfast.backup.proof;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The node's Unix sockets and named pipes that lie in folders which a copy sees. A read-only mount does not close them. */
final class HostSockets {

    private static final int MOST_FILES = 500_000;
    private static final int FIELDS_OF_A_SOCKET = 8;

    private final FileView view;
    /** With its inode: the cover falls off a socket that is made anew. */
    private final Map<Path, Object> covered = new TreeMap<>();

    HostSockets(FileView view) throws IOException, NotProven {
        this.view = view;
        for (Path folder : view.shown()) {
            search(folder);
        }
        covered.putAll(listening());
    }

    /** For bwrap(1): they cover each with a file. */
    List<String> arguments() {
        return covered.keySet().stream()
                .flatMap(path -> Stream.of("--ro-bind", "/dev/null", path.toString()))
                .toList();
    }

    /** Ends the proof if one has appeared since. */
    void requireNoNew() throws IOException, NotProven {
        for (Map.Entry<Path, Object> socket : listening().entrySet()) {
            if (!socket.getValue().equals(covered.get(socket.getKey()))) {
                throw new NotProven("the socket " + socket.getKey()
                        + " appeared in a folder that the copy sees: keep sockets in /run");
            }
        }
    }

    /** The system's folders are too large to be searched; the kernel lists what is bound there (proc(5)). */
    private Map<Path, Object> listening() throws IOException {
        Map<Path, Object> found = new HashMap<>();
        for (String line :
                new String(Files.readAllBytes(Path.of("/proc/net/unix")), StandardCharsets.UTF_8).split("\n")) {
            String[] fields = line.split(" +", FIELDS_OF_A_SOCKET);
            if (fields.length == FIELDS_OF_A_SOCKET && fields[FIELDS_OF_A_SOCKET - 1].startsWith("/")) {
                note(fields[FIELDS_OF_A_SOCKET - 1], found);
            }
        }
        return found;
    }

    private void note(String name, Map<Path, Object> found) {
        try {
            Path path = Path.of(name).toRealPath();
            if (view.shows(path)) {
                found.put(
                        path,
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey());
            }
        } catch (IOException | InvalidPathException gone) {
            // Nobody can connect to it by that name.
        }
    }

    private void search(Path folder) throws IOException, NotProven {
        int[] files = {0};
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes facts) {
                return view.shows(each) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path each, BasicFileAttributes facts) {
                if (facts.isOther()) {
                    covered.put(each, facts.fileKey());
                }
                return ++files[0] > MOST_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path each, IOException goneOrClosed) {
                return FileVisitResult.CONTINUE;
            }
        });
        if (files[0] > MOST_FILES) {
            throw new NotProven(folder + " has more than " + MOST_FILES
                    + " files: keep the guest's program in a folder of its own");
        }
    }
}
