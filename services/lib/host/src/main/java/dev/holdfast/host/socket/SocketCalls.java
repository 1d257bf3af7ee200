package dev.holdfast.host.socket;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.holdfast.host.process.Linkage;
import dev.holdfast.host.process.NativeCalls;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The socket calls of the C library. Constants and layouts are those of Linux on x86-64 and aarch64. */
final class SocketCalls {
    static final int SHUT_WR = 1;
    static final int SHUT_RDWR = 2;

    private static final int AF_UNIX = 1;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int STREAM_AND_CLOEXEC = 1 | 0x80000;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x40000000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_LINGER = 13;
    private static final int SCM_RIGHTS = 1;
    private static final int F_SETFL = 4;
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final int EINTR = 4;
    private static final int BACKLOG = 64;
    private static final int UNIX_ADDRESS_BYTES = 110;
    private static final int INET6_ADDRESS_BYTES = 28;
    /** A control message with one descriptor: its header, and its length with and without the padding (cmsg(3)). */
    private static final int CONTROL_HEADER = 16;

    private static final int CONTROL_LENGTH = 20;
    private static final int CONTROL_SPACE = 24;

    private static final MethodHandle SOCKET = find("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle CONNECT = find("connect", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle BIND = find("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle LISTEN = find("listen", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle ACCEPT = find("accept4", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT);
    private static final MethodHandle SHUTDOWN = find("shutdown", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle RECV = find("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle SEND = find("send", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle RECVMSG = find("recvmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SENDMSG = find("sendmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle GETSOCKNAME = find("getsockname", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle GETPEERNAME = find("getpeername", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SETSOCKOPT =
            find("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle FCNTL = Linkage.call(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2),
            Linkage.WITH_ERRNO);

    private static final ThreadLocal<MemorySegment> ERRNO =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Linkage.ERRNO_LAYOUT));

    private SocketCalls() {}

    private static MethodHandle find(String name, MemoryLayout result, MemoryLayout... arguments) {
        return Linkage.call(name, FunctionDescriptor.of(result, arguments), Linkage.WITH_ERRNO);
    }

    private interface Call {
        long with(MemorySegment errno) throws Throwable;
    }

    /** Repeats a call that a signal has interrupted. */
    private static long checked(String name, Call call) throws SocketException {
        MemorySegment errno = ERRNO.get();
        long result;
        try {
            do {
                result = call.with(errno);
            } while (result < 0 && Linkage.errno(errno) == EINTR);
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
        if (result < 0) {
            throw new SocketException(name + " failed with errno " + Linkage.errno(errno));
        }
        return result;
    }

    static int connect(Path socket) throws IOException {
        return open("connect", CONNECT, socket);
    }

    static int listen(Path socket) throws IOException {
        int descriptor = open("bind", BIND, socket);
        checked("listen", errno -> (int) LISTEN.invokeExact(errno, descriptor, BACKLOG));
        return descriptor;
    }

    private static int open(String name, MethodHandle connectOrBind, Path socket) throws IOException {
        byte[] path = socket.toString().getBytes(StandardCharsets.UTF_8);
        if (Short.BYTES + path.length >= UNIX_ADDRESS_BYTES) {
            throw new IOException(socket + " is too long for a socket");
        }
        int descriptor =
                (int) checked("socket", errno -> (int) SOCKET.invokeExact(errno, AF_UNIX, STREAM_AND_CLOEXEC, 0));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(UNIX_ADDRESS_BYTES, Short.BYTES);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            MemorySegment.copy(path, 0, address, JAVA_BYTE, Short.BYTES, path.length);
            checked(name, errno -> (int) connectOrBind.invokeExact(errno, descriptor, address, UNIX_ADDRESS_BYTES));
            return descriptor;
        } catch (IOException failed) {
            NativeCalls.close(descriptor);
            throw failed;
        }
    }

    static int accept(int listening) throws IOException {
        return (int) checked("accept", errno ->
                (int) ACCEPT.invokeExact(errno, listening, MemorySegment.NULL, MemorySegment.NULL, SOCK_CLOEXEC));
    }

    static void shutdown(int descriptor, int how) throws IOException {
        checked("shutdown", errno -> (int) SHUTDOWN.invokeExact(errno, descriptor, how));
    }

    /** Returns 0 at the end. */
    static int receive(int descriptor, MemorySegment into, long most) throws IOException {
        return (int) checked("recv", errno -> (long) RECV.invokeExact(errno, descriptor, into, most, 0));
    }

    static int send(int descriptor, MemorySegment bytes) throws IOException {
        return (int) checked(
                "send", errno -> (long) SEND.invokeExact(errno, descriptor, bytes, bytes.byteSize(), MSG_NOSIGNAL));
    }

    static void sendDescriptor(int descriptor, int passed) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment control = arena.allocate(CONTROL_SPACE, Long.BYTES);
            control.set(JAVA_LONG, 0, CONTROL_LENGTH);
            control.set(JAVA_INT, Long.BYTES, SOL_SOCKET);
            control.set(JAVA_INT, Long.BYTES + Integer.BYTES, SCM_RIGHTS);
            control.set(JAVA_INT, CONTROL_HEADER, passed);
            MemorySegment message = message(arena, control);
            checked("sendmsg", errno -> (long) SENDMSG.invokeExact(errno, descriptor, message, MSG_NOSIGNAL));
        }
    }

    static int receiveDescriptor(int descriptor) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment control = arena.allocate(CONTROL_SPACE, Long.BYTES);
            MemorySegment message = message(arena, control);
            checked("recvmsg", errno -> (long) RECVMSG.invokeExact(errno, descriptor, message, MSG_CMSG_CLOEXEC));
            if (control.get(JAVA_LONG, 0) != CONTROL_LENGTH) {
                throw new IOException("no socket was handed over");
            }
            return control.get(JAVA_INT, CONTROL_HEADER);
        }
    }

    /** A struct msghdr without a name, with one byte of data: a control message cannot travel alone. */
    private static MemorySegment message(Arena arena, MemorySegment control) {
        MemorySegment vector = arena.allocateFrom(JAVA_LONG, arena.allocate(1).address(), 1);
        return arena.allocateFrom(JAVA_LONG, 0, 0, vector.address(), 1, control.address(), control.byteSize(), 0);
    }

    /** False also if that descriptor is no connected socket. */
    static boolean connects(int descriptor, SocketAddress local, SocketAddress remote) {
        try {
            return local.equals(address(GETSOCKNAME, descriptor)) && remote.equals(address(GETPEERNAME, descriptor));
        } catch (IOException noSocket) {
            return false;
        }
    }

    private static InetSocketAddress address(MethodHandle getName, int descriptor) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(INET6_ADDRESS_BYTES, Integer.BYTES);
            MemorySegment length = arena.allocateFrom(JAVA_INT, INET6_ADDRESS_BYTES);
            checked("getname", errno -> (int) getName.invokeExact(errno, descriptor, address, length));
            MemorySegment host = switch (address.get(JAVA_SHORT, 0)) {
                case AF_INET -> address.asSlice(4, 4);
                case AF_INET6 -> address.asSlice(8, 16);
                default -> throw new IOException("no internet socket");
            };
            int port = Short.toUnsignedInt(address.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), Short.BYTES));
            return new InetSocketAddress(InetAddress.getByAddress(host.toArray(JAVA_BYTE)), port);
        }
    }

    static int duplicate(int descriptor) throws IOException {
        return (int) checked("fcntl", errno -> (int) FCNTL.invokeExact(errno, descriptor, F_DUPFD_CLOEXEC, 0));
    }

    /** Makes it block, and close in order. */
    static void resetOptions(int descriptor) throws IOException {
        checked("fcntl", errno -> (int) FCNTL.invokeExact(errno, descriptor, F_SETFL, 0));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment off = arena.allocateFrom(JAVA_INT, 0, 0);
            checked("setsockopt", errno ->
                    (int) SETSOCKOPT.invokeExact(errno, descriptor, SOL_SOCKET, SO_LINGER, off, (int) off.byteSize()));
        }
    }
}
