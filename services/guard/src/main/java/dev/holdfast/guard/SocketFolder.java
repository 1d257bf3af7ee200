package dev.holdfast.guard;

import dev.holdfast.host.process.NativeCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Chooses the folder of the guard's socket: one that nobody else can look into, or take first. */
final class SocketFolder {

    /** Made by the unit. */
    private static final Path OF_THE_UNIT = Path.of("/run/holdfast");
    /** Leaves room for a name within the 108 bytes of a socket's path. */
    private static final int LONGEST = 80;

    private SocketFolder() {}

    static Path choose(Path runFolder) throws IOException {
        return choose(OF_THE_UNIT, Path.of(System.getProperty("java.io.tmpdir")), runFolder);
    }

    /** The node's own folder comes late: its disk may hang, and the guard has to be reached then. */
    static Path choose(Path ofTheUnit, Path temporary, Path runFolder) throws IOException {
        if (isPrivate(ofTheUnit)) {
            return ofTheUnit;
        }
        Path ofTheUser = temporary.resolve("holdfast-" + NativeCalls.effectiveUser());
        for (Path folder : List.of(ofTheUser, runFolder.toAbsolutePath().resolve("guard"))) {
            if (folder.toString().getBytes(StandardCharsets.UTF_8).length <= LONGEST && make(folder)) {
                return folder;
            }
        }
        return Files.createTempDirectory(temporary, "holdfast-");
    }

    /** @return whether it is there now, and this user's alone */
    static boolean make(Path folder) {
        try {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return isPrivate(folder);
        } catch (IOException taken) {
            return false;
        }
    }

    private static boolean isPrivate(Path folder) throws IOException {
        return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && Files.getAttribute(folder, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(NativeCalls.effectiveUser())
                && PosixFilePermissions.toString(Files.getPosixFilePermissions(folder, LinkOption.NOFOLLOW_LINKS)).equals("rwx------");
    }
}
