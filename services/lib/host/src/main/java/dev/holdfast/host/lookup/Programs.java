package dev.holdfast.host.lookup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;

/** Whether this node has a guest's program. One that may lie in the guest's volume comes with it. */
public final class Programs {

    private Programs() {}

    /**
     * True only if it is certain.
     *
     * @param path the guest's search path; null if there is none
     * @param volume where its live volume is or will be, which is also its working folder
     */
    public static boolean isMissing(String program, String path, Path volume) {
        try {
            if (program.contains("/")) {
                return isMissing(volume.resolve(program), volume);
            }
            return path != null
                    && Arrays.stream(path.split(":", -1))
                            .allMatch(folder -> isMissing(volume.resolve(folder).resolve(program), volume));
        } catch (InvalidPathException unreadable) {
            return false;
        }
    }

    /** As {@link #isMissing(String, String, Path)}, for a file that a program reads. */
    public static boolean isMissingFile(String name, Path volume) {
        try {
            return Files.notExists(volume.resolve(name)) && !leadsInto(volume.resolve(name), volume);
        } catch (InvalidPathException unreadable) {
            return false;
        }
    }

    private static boolean isMissing(Path file, Path volume) {
        boolean isThere = Files.isRegularFile(file) && Files.isExecutable(file);
        return !isThere && !leadsInto(file, volume);
    }

    /** By its name, or by a link on its way. */
    private static boolean leadsInto(Path file, Path volume) {
        for (Path each = file; each != null; each = each.getParent()) {
            if (target(each).startsWith(volume.normalize())) {
                return true;
            }
        }
        return false;
    }

    private static Path target(Path path) {
        try {
            return (Files.isSymbolicLink(path) ? path.resolveSibling(Files.readSymbolicLink(path)) : path).normalize();
        } catch (IOException gone) {
            return path;
        }
    }
}
