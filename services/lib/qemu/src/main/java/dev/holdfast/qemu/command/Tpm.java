package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** The TPM of a machine: swtpm, which begins and ends with QEMU, and keeps its state in the volume. */
public final class Tpm {
    /** In a guest's volume. swtpm replaces a file there as a whole, so no copy holds half of a change. */
    public static final String FOLDER = "tpm";

    /** What swtpm calls the lasting state in that folder. */
    public static final String STATE = "tpm2-00.permall";

    private static final String PROGRAM = "swtpm";
    /**
     * The shell becomes QEMU, which thus stays the process that the guard started, and the kernel kills swtpm with it.
     * swtpm writes its pid once it listens. It has no way to escape a comma, so it starts in its state's folder.
     */
    private static final String BESIDE = """
            (cd "$1" && exec setpriv --pdeathsig KILL -- "$0" socket --tpm2 --terminate --tpmstate dir=.,mode=0600 \\
              --ctrl "type=unixio,path=$2" --pid "file=$2.pid") &
            until [ -s "$2.pid" ]; do kill -0 $! 2> /dev/null || { echo "swtpm did not start" >&2; exit 1; }; sleep 0.02; done
            shift 2
            exec "$@"
            """;

    private Tpm() {}

    static Path require(MachineSockets sockets) throws Lack {
        if (sockets.tpm().toString().contains(",")) {
            throw new Lack(
                    "has a comma in the path of its folder",
                    "tpm: swtpm cannot use a path with a comma: " + sockets.tpm() + "; move the node to another path");
        }
        return SearchPath.here()
                .find(PROGRAM)
                .orElseThrow(() -> new Lack("has no swtpm", "tpm: swtpm is not installed here: apt install swtpm"));
    }

    /** The command that starts QEMU with the machine's TPM, if it has one. Makes the folder of a new TPM. */
    static List<String> around(List<String> qemu, MachineSpec machine, Path volume, MachineSockets sockets)
            throws IOException {
        if (!machine.tpm()) {
            return qemu;
        }
        Path state = volume.resolve(FOLDER);
        if (!Files.isDirectory(state, LinkOption.NOFOLLOW_LINKS)) {
            if (Files.exists(state, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("tpm: " + state + " must be a folder: rename what is there");
            }
            Files.createDirectory(
                    state, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (state.resolve(STATE).toFile().length() == 0) {
            // A power cut during its first start may have left an empty state, which swtpm refuses.
            Files.deleteIfExists(state.resolve(STATE));
        }
        return Stream.concat(
                        Stream.of("/bin/sh", "-c", BESIDE, require(sockets), state, sockets.tpm())
                                .map(Object::toString),
                        qemu.stream())
                .toList();
    }

    /**
     * swtpm renames a new state into place without a sync, so a power cut could leave an empty one. On ext4 and XFS, files in a
     * folder with the attribute S are on the disk when their write returns (chattr(1)). ZFS keeps the order by itself.
     */
    static void writeSynchronously(Path volume) {
        Command.of("chattr", "+S", volume.resolve(FOLDER).toString()).attempt();
    }

    /** Gives its state to the user that the machine runs as, never through a link. */
    static void own(Path volume, long user, long group) throws IOException {
        try (Stream<Path> files = Files.walk(volume.resolve(FOLDER), 1)) {
            for (Path file : files.toList()) {
                Disks.give(file, user, group);
            }
        }
    }
}
