package dev.holdfast.cli;

import dev.holdfast.node.commands.Frame;
import dev.holdfast.node.commands.Invocation;
import dev.holdfast.view.ExitCode;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/** The caller's end of one command in one node. {@link Frame} has the protocol. */
@NullMarked
final class NodeCall {
    private static final long POLL_MILLIS = 100;
    private static final long SILENCE_NANOS = 1_500_000_000L;
    /** Once the node may have written the request, no other can be asked. So it is given longer. */
    private static final long CONFIRMED_SILENCE_NANOS = 30_000_000_000L;

    private final PrintStream out;
    private final PrintStream err;
    private volatile long heardAt = System.nanoTime();
    private volatile boolean isWaiting = true;
    private volatile boolean isConfirmed;

    NodeCall(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Empty if that node declines, or is silent. */
    OptionalInt run(Path socket, Invocation invocation) {
        try (SocketChannel node = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Thread watch = new Thread(() -> cutWhenSilent(node));
            watch.setDaemon(true);
            watch.start();
            node.connect(UnixDomainSocketAddress.of(socket));
            invocation.write(new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(node))));
            return OptionalInt.of(follow(node));
        } catch (IOException ended) {
            if (!isConfirmed) {
                return OptionalInt.empty();
            }
            err.println(
                    "holdfast: the node that ran this command has stopped answering. If the command changes something, "
                            + "the change may or may not have been made. The command 'events' shows which");
            return OptionalInt.of(ExitCode.NO_ANSWER);
        }
    }

    private int follow(SocketChannel node) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(node)));
        while (true) {
            Frame frame = Frame.values()[in.readUnsignedByte()];
            isWaiting = false;
            if (frame == Frame.EXIT) {
                return in.readInt();
            }
            if (frame == Frame.READY) {
                node.write(ByteBuffer.allocate(1));
                isConfirmed = true;
            } else if (frame != Frame.WORKING) {
                PrintStream to = frame == Frame.OUT ? out : err;
                to.write(in.readNBytes(in.readInt()));
                to.flush();
            }
            heardAt = System.nanoTime();
            isWaiting = true;
        }
    }

    /** The time in which a pager does not read is no silence. */
    private void cutWhenSilent(SocketChannel node) {
        try (node) {
            while (node.isOpen()
                    && (!isWaiting
                            || System.nanoTime() - heardAt < (isConfirmed ? CONFIRMED_SILENCE_NANOS : SILENCE_NANOS))) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (IOException | InterruptedException ended) {
            // The call ends either way.
        }
    }
}
