package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The service manager that runs this program, if it wants to know how far it is: systemd, by its protocol of single
 * datagrams to the socket that {@link #VARIABLE} names, sd_notify(3). Java has no name for such sockets.
 *
 * <p>Telling it never waits and never fails: nothing here depends on whether it listens.
 */
public final class ServiceManager {

    /** Name of the environment variable; a guest must not inherit it, or it could speak for its node. */
    public static final String VARIABLE = "NOTIFY_SOCKET";

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM_NONBLOCK_CLOEXEC = 2 | 0x800 | 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int FAMILY_BYTES = 2;
    private static final int MAX_NAME = 107;

    private final String socket;

    private ServiceManager(String socket) {
        this.socket = socket;
    }

    /** Of this process; one that is told nothing if none asks. */
    public static ServiceManager ofThisProcess() {
        return of(System.getenv());
    }

    static ServiceManager of(Map<String, String> environment) {
        return new ServiceManager(environment.getOrDefault(VARIABLE, ""));
    }

    /** All of it serves. @param status one line for whoever looks at the service */
    public void ready(String status) {
        tell("READY=1\nSTATUS=" + status);
    }

    /** An orderly stop has begun. @param status one line for whoever looks at the service */
    public void stopping(String status) {
        tell("STOPPING=1\nSTATUS=" + status);
    }

    private void tell(String state) {
        byte[] name = socket.getBytes(StandardCharsets.UTF_8);
        if (name.length > 0 && name.length <= MAX_NAME) {
            send(name, state.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void send(byte[] name, byte[] state) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena, name);
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, state);
            int descriptor = (int) Socket.OPEN.invokeExact(AF_UNIX, SOCK_DGRAM_NONBLOCK_CLOEXEC, 0);
            if (descriptor >= 0) {
                long ignored = (long) Socket.SEND_TO.invokeExact(
                        descriptor, bytes, bytes.byteSize(), MSG_NOSIGNAL, address, (int) address.byteSize());
                NativeCalls.close(descriptor);
            }
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    /** A name that begins with @ is one of the kernel's own, where a zero byte stands for the @. */
    static MemorySegment address(Arena arena, byte[] name) {
        MemorySegment address = arena.allocate(FAMILY_BYTES + name.length + (name[0] == '@' ? 0 : 1), FAMILY_BYTES);
        address.set(JAVA_SHORT, 0, (short) AF_UNIX);
        MemorySegment.copy(name, 0, address, JAVA_BYTE, FAMILY_BYTES, name.length);
        if (name[0] == '@') {
            address.set(JAVA_BYTE, FAMILY_BYTES, (byte) 0);
        }
        return address;
    }

    /** Looked up only where there is somebody to tell. */
    static final class Socket {
        static final MethodHandle OPEN =
                Linkage.call("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
        static final MethodHandle SEND_TO = Linkage.call("sendto", FunctionDescriptor.of(
                JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));

        private Socket() {}
    }
}
