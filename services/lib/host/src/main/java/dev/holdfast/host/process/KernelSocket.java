package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.time.Duration;

/** A socket of a kind that Java has no name for: to the kernel's routing, or of raw frames. Only {@link #await} waits. */
public final class KernelSocket implements AutoCloseable {

    public static final int AF_NETLINK = 16;
    public static final int AF_PACKET = 17;

    public static final int EPERM = 1;
    public static final int EACCES = 13;

    private static final int SOCK_RAW = 3;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int EINTR = 4;
    private static final short POLLIN = 1;
    /** struct pollfd: the descriptor, the events asked for, the events found. */
    private static final int POLL_BYTES = 8;

    private static final MethodHandle SOCKET = Linkage.call(
            "socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT), Linkage.WITH_ERRNO);
    private static final MethodHandle SENDTO = Linkage.call(
            "sendto",
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT),
            Linkage.WITH_ERRNO);
    private static final MethodHandle RECV = Linkage.call(
            "recv", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT), Linkage.WITH_ERRNO);
    private static final MethodHandle BIND = Linkage.call(
            "bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT), Linkage.WITH_ERRNO);
    private static final MethodHandle POLL = Linkage.call(
            "poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT), Linkage.WITH_ERRNO);

    private final int descriptor;

    private KernelSocket(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Opens a raw socket; no child of this process inherits it.
     *
     * @throws Refused if the kernel does not let it
     */
    public static KernelSocket open(int domain, int protocol) throws Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            int descriptor = (int) SOCKET.invokeExact(state, domain, SOCK_RAW | SOCK_CLOEXEC, protocol);
            if (descriptor < 0) {
                throw new Refused("socket", Linkage.errno(state));
            }
            return new KernelSocket(descriptor);
        } catch (Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    /** Binds it to the socket address, as the kernel lays that out. */
    public void bind(byte[] to) throws Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            MemorySegment address = arena.allocate(to.length, Long.BYTES).copyFrom(MemorySegment.ofArray(to));
            if ((int) BIND.invokeExact(state, descriptor, address, to.length) < 0) {
                throw new Refused("bind", Linkage.errno(state));
            }
        } catch (Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    /**
     * Waits for something to receive, or an error to read. A signal ends the wait early; an interrupt of the thread does not.
     *
     * @return whether there is one
     */
    public boolean await(Duration atMost) throws Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            MemorySegment asked = arena.allocate(POLL_BYTES, Integer.BYTES);
            asked.set(JAVA_INT, 0, descriptor);
            asked.set(JAVA_SHORT, Integer.BYTES, POLLIN);
            int ready = (int) POLL.invokeExact(state, asked, 1L, Math.toIntExact(atMost.toMillis()));
            if (ready < 0 && Linkage.errno(state) != EINTR) {
                throw new Refused("poll", Linkage.errno(state));
            }
            return ready > 0;
        } catch (Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    /** Sends the message to the socket address, both as the kernel lays them out. */
    public void send(byte[] message, byte[] to) throws Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, message);
            MemorySegment address = arena.allocate(to.length, Long.BYTES).copyFrom(MemorySegment.ofArray(to));
            long sent = (long) SENDTO.invokeExact(
                    state, descriptor, bytes, (long) message.length, MSG_DONTWAIT, address, to.length);
            if (sent < 0) {
                throw new Refused("send", Linkage.errno(state));
            }
        } catch (Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    /** What is there to be received, cut at {@code limitBytes}; refused if nothing is. */
    public byte[] receive(int limitBytes) throws Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            MemorySegment bytes = arena.allocate(limitBytes, Long.BYTES);
            long received = (long) RECV.invokeExact(state, descriptor, bytes, (long) limitBytes, MSG_DONTWAIT);
            if (received < 0) {
                throw new Refused("receive", Linkage.errno(state));
            }
            return bytes.asSlice(0, received).toArray(JAVA_BYTE);
        } catch (Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    @Override
    public void close() {
        NativeCalls.close(descriptor);
    }

    /** The kernel said no. */
    public static final class Refused extends IOException {

        private static final long serialVersionUID = 1L;

        private final int errno;

        public Refused(String what, int errno) {
            super(what + ": error " + errno + " of the kernel");
            this.errno = errno;
        }

        public int errno() {
            return errno;
        }

        /** Whether another user, or one with more capabilities, would have been let. */
        public boolean lacksRight() {
            return errno == EPERM || errno == EACCES;
        }
    }
}
