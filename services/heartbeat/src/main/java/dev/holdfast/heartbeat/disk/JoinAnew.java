package dev.holdfast.heartbeat.disk;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * The order that a node joins the cluster anew, since its disk went back. It stands in a file until that is done, so the node
 * goes on with it whenever it was cut. While it stands no service of the node works.
 *
 * @param disk tells the disk as it will be from the same machine's disks before
 * @param directory id of the broker's directory that is given up; null before that is known, and for a node without one
 * @param why what proves it, for people
 */
public record JoinAnew(String disk, String directory, String why) {

    private static Path file(Path machineFolder) {
        return machineFolder.resolve("join-anew");
    }

    /** Files the order, unless one stands already. */
    public static void order(Path machineFolder, String why) throws IOException {
        if (pending(machineFolder).isEmpty()) {
            new JoinAnew(UUID.randomUUID().toString().substring(0, 8), null, why).write(machineFolder);
        }
    }

    /** The order that stands; empty if there is none. */
    public static Optional<JoinAnew> pending(Path machineFolder) throws IOException {
        Properties fields = new Properties();
        try (var in = Files.newBufferedReader(file(machineFolder))) {
            fields.load(in);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
        return Optional.of(new JoinAnew(
                fields.getProperty("disk"), fields.getProperty("directory"), fields.getProperty("why")));
    }

    public static boolean isPending(Path machineFolder) {
        return Files.exists(file(machineFolder));
    }

    public JoinAnew giveUp(String directoryId, Path machineFolder) throws IOException {
        JoinAnew next = new JoinAnew(disk, directoryId, why);
        next.write(machineFolder);
        return next;
    }

    public static void done(Path machineFolder) throws IOException {
        Files.deleteIfExists(file(machineFolder));
    }

    private void write(Path machineFolder) throws IOException {
        AtomicFile.replace(file(machineFolder), "disk=" + disk + "\n"
                + (directory == null ? "" : "directory=" + directory + "\n")
                + "why=" + why.replace("\\", "/").replace('\n', ' ') + "\n");
    }
}
