package dev.holdfast.host.file;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A Unix socket in a folder of another user. */
public final class SocketFile {

    private SocketFile() {}

    /** Listens there for the folder's owner. Whatever had that name is replaced in one step. */
    public static ServerSocketChannel listen(Path socket) throws IOException {
        Path fresh = socket.resolveSibling("new");
        ServerSocketChannel listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            Files.deleteIfExists(fresh);
            listening.bind(UnixDomainSocketAddress.of(fresh));
            Files.setAttribute(
                    fresh, "unix:uid", Files.getAttribute(socket.getParent(), "unix:uid"), LinkOption.NOFOLLOW_LINKS);
            Files.move(fresh, socket, StandardCopyOption.ATOMIC_MOVE);
            return listening;
        } catch (IOException | RuntimeException failed) {
            listening.close();
            throw failed;
        }
    }
}
