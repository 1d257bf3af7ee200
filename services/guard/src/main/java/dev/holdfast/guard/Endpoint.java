package dev.holdfast.guard;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Where a node's guard listens, or another of its processes. A Unix socket's path may have 108 bytes at most, so the socket lies in a short
 * folder of the user's and the run folder has a file, such as guard.endpoint, that names it.
 */
public final class Endpoint {

    private static final String GUARD = "guard";
    private static final String SUFFIX = ".sock";

    private final Path file;
    private final Path socket;
    private volatile boolean removed;

    private Endpoint(Path file, Path socket) {
        this.file = file;
        this.socket = socket;
    }

    /**
     * The socket of the guard that runs, or last ran, with this run folder.
     *
     * @throws IOException if no guard ever ran with this folder
     */
    public static Path read(Path runFolder) throws IOException {
        return read(runFolder, GUARD);
    }

    /** The same for the endpoint of that name. */
    public static Path read(Path runFolder, String name) throws IOException {
        return Path.of(Files.readString(fileOf(runFolder, name)).strip());
    }

    private static Path fileOf(Path runFolder, String name) {
        return runFolder.resolve(name + ".endpoint");
    }

    /** Whether that process has made the socket. */
    public static boolean isOf(Path socket, ProcessIdentity process) {
        return socket.endsWith(nameOf(process));
    }

    /** A free place for a socket; removes what guards that are dead left behind. */
    public static Endpoint create(Path runFolder) throws IOException {
        return create(runFolder, GUARD);
    }

    /** The same under another name. A process can have one endpoint. */
    public static Endpoint create(Path runFolder, String name) throws IOException {
        Path folder = SocketFolder.choose(runFolder);
        removeThoseOfTheDead(folder);
        return new Endpoint(fileOf(runFolder, name), folder.resolve(nameOf(ProcessIdentity.self())));
    }

    public Path socket() {
        return socket;
    }

    /** Whether somebody else removed it, so that clients cannot find it any more. */
    public boolean isLost() {
        return !removed && !Files.exists(socket, LinkOption.NOFOLLOW_LINKS);
    }

    /** Makes its folder again, if that is gone as well. */
    public void makeRoom() throws IOException {
        if (!SocketFolder.make(socket.getParent())) {
            throw new IOException(socket.getParent() + " must belong to this user and have mode 0700: remove it, or restart the node");
        }
    }

    /** Lets clients find it, once something listens there. Only this user may connect. */
    public void publish() throws IOException {
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        AtomicFile.replaceUnsynced(file, socket + "\n");
    }

    public void remove() throws IOException {
        removed = true;
        Files.deleteIfExists(socket);
    }

    private static String nameOf(ProcessIdentity guard) {
        return guard.pid() + "-" + guard.startTicks() + SUFFIX;
    }

    private static void removeThoseOfTheDead(Path folder) throws IOException {
        try (DirectoryStream<Path> sockets = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path socket : sockets) {
                if (isOfTheDead(socket.getFileName().toString())) {
                    Files.deleteIfExists(socket);
                }
            }
        }
    }

    private static boolean isOfTheDead(String name) {
        String guard = name.substring(0, name.length() - SUFFIX.length()).replace('-', ' ');
        try {
            return !ProcessIdentity.parse(guard).isPresent();
        } catch (IllegalArgumentException notOurs) {
            return false;
        }
    }
}
