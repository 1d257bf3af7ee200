package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/**
 * The kernel's notices that an interface came, went, or lost or found its carrier (rtnetlink(7), RTMGRP_LINK). They only tell when
 * to read {@link InterfaceList} again.
 *
 * <p>A notice can be a second late: the kernel sends those of network cards once a second at most (net/core/link_watch.c).
 */
public final class LinkChanges implements AutoCloseable {

    private static final int NETLINK_ROUTE = 0;
    private static final int RTMGRP_LINK = 1;
    private static final int EAGAIN = 11;
    /** Notices were dropped, because too many waited. */
    private static final int ENOBUFS = 105;
    /** More than the socket's buffer holds. What a storm adds meanwhile ends the next wait. */
    private static final int MOST_AT_ONCE = 1_000;

    private final KernelSocket socket;

    private LinkChanges(KernelSocket socket) {
        this.socket = socket;
    }

    /** Those of the caller's network namespace from now on. It needs no capability. */
    public static LinkChanges subscribe() throws IOException {
        byte[] groups = ByteBuffer.allocate(12)
                .order(ByteOrder.nativeOrder())
                .putShort((short) KernelSocket.AF_NETLINK)
                .putInt(8, RTMGRP_LINK)
                .array();
        KernelSocket socket = KernelSocket.open(KernelSocket.AF_NETLINK, NETLINK_ROUTE);
        try {
            socket.bind(groups);
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
        return new LinkChanges(socket);
    }

    /** Whether something changed since the last call, or does within that time. An interrupt does not end the wait. */
    public boolean await(Duration atMost) throws IOException {
        if (!socket.await(atMost)) {
            return false;
        }
        int taken = 0;
        while (taken < MOST_AT_ONCE && take()) {
            taken++;
        }
        return true;
    }

    private boolean take() throws IOException {
        try {
            socket.receive(1);
            return true;
        } catch (KernelSocket.Refused refused) {
            if (refused.errno() != EAGAIN && refused.errno() != ENOBUFS) {
                throw refused;
            }
            return refused.errno() == ENOBUFS;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
