package dev.holdfast.e2e;

import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * A guest that counts rows on its volume, and starts within a second. It is known by its port, so it may be renamed.
 *
 * <p>A request is one byte. If its highest bit is set, the guest adds a row and makes that durable. It answers with the same byte and
 * the count, which it reads from its disk each time. A VM is asked at its serial line, and a program at its port.
 */
@NullMarked
final class LedgerGuest {

    /** The kinds of guest, which lose different things in a failover. */
    enum Kind {
        MIRRORED,
        PLAIN,
        PROGRAM
    }

    private static final int ADD_ROW = 0x80;
    private static final int FIRST_PORT = 8081;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

    /** 16-bit code that keeps the count in the second sector of the second drive. The BIOS writes through QEMU's cache. */
    private static final String BOOT_CODE = String.join(
            "",
            "31c08ed88ec0fb", // ds = es = 0; enable interrupts
            "f4bafd03eca80174f7", // idle: halt until the serial port has a byte
            "baf803ec89c6", // si = that byte
            "b80102e8230072e9", // read the sector
            "f7c68000740c", // if a row is wanted:
            "ff060080b80103e8110072d7", // count it, and write the sector
            "baf80389f0eea10080ee88e0eeebc8", // send si and the count; go to idle
            "bb0080b90200ba8100cd13c3"); // the call of the BIOS for that sector, at address 0x8000

    private static final String MACHINE = """
            machine:
              memory: 64MiB
              cpu: max
              accelerator: emulated
              disks: [{file: %s, kind: cdrom, bus: virtio}, {file: ledger.raw, size: 1MiB}]
              network: [{forward: {%d: 80}}, {forward: {%d: 81}}]
            probe: {kind: command, command: ["true"], interval: 1s}
            """;

    private static final String PROGRAM = """
            command:
              - /usr/bin/python3
              - -c
              - |
                import os, socket, sys
                server = socket.create_server((sys.argv[1], int(sys.argv[2])))
                rows = open(sys.argv[3] + "/rows", "ab", buffering=0)
                while True:
                    with server.accept()[0] as client:
                        request = client.recv(1)
                        if request and request[0] & 0x80:
                            rows.write(b".")
                            os.fsync(rows.fileno())
                        if request:
                            client.sendall(request + rows.tell().to_bytes(2, "little"))
              - ${address}
              - ${port}
              - ${volume}
            probe: {kind: tcp, interval: 1s}
            """;

    final Kind kind;

    private final TestCluster cluster;
    private int requests;

    LedgerGuest(TestCluster cluster, Kind kind) {
        this.cluster = cluster;
        this.kind = kind;
    }

    int port() {
        return FIRST_PORT + kind.ordinal();
    }

    boolean isMachine() {
        return kind != Kind.PROGRAM;
    }

    /** Writes its file for {@code guest add}. It has few snapshots, so that planned work has to make its own. */
    Path file(String name) throws IOException {
        Path boot = cluster.folder().resolve("boot.raw");
        if (Files.notExists(boot)) {
            ByteBuffer disk = ByteBuffer.allocate(1 << 20).put(HexFormat.of().parseHex(BOOT_CODE));
            Files.write(boot, disk.putShort(510, (short) 0x55aa).array());
        }
        String common = """
                name: %s
                port: %d
                stopGrace: 0s
                restart: {maxRestarts: 100}
                replication: {interval: 1h, mode: %s}
                backup: {to: vault}
                """.formatted(name, port(), kind == Kind.MIRRORED ? "synchronous" : "snapshots");
        return Files.writeString(
                cluster.folder().resolve(name + ".yaml"),
                common + (isMachine() ? MACHINE.formatted(boot, port(), port() + 100) : PROGRAM));
    }

    Optional<GuestState> state() {
        return cluster.state().stream()
                .flatMap(state -> state.guests().values().stream())
                .filter(guest -> guest.spec().port() == port() && !guest.name().startsWith("copy-"))
                .findFirst();
    }

    /** The count that this guest, or a copy of it, answers with. Empty if it does not answer; the row may then have been added. */
    synchronized OptionalInt ask(GuestState guest, boolean addsRow) {
        if (!(guest.phase() instanceof GuestPhase.Running)) {
            return OptionalInt.empty();
        }
        byte request = (byte) (++requests % ADD_ROW | (addsRow ? ADD_ROW : 0));
        try (SocketChannel line = SocketChannel.open(addressOf(guest))) {
            line.write(ByteBuffer.wrap(new byte[] {request}));
            return answer(line, request);
        } catch (IOException notThere) {
            return OptionalInt.empty();
        }
    }

    private SocketAddress addressOf(GuestState guest) {
        return isMachine()
                ? UnixDomainSocketAddress.of(sockets(guest).serial())
                : new InetSocketAddress(guest.spec().address(), guest.spec().port());
    }

    MachineSockets sockets(GuestState running) {
        String node = running.lastWriter().node();
        return MachineSockets.of(cluster.processes().folder().node(node).run(), running.name());
    }

    /** A VM that was booting may first answer a request of an earlier connection. */
    private static OptionalInt answer(SocketChannel line, byte request) throws IOException {
        line.configureBlocking(false);
        ByteBuffer answer = ByteBuffer.allocate(3).order(ByteOrder.LITTLE_ENDIAN);
        long deadline = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0 && line.read(answer) >= 0) {
            if (answer.hasRemaining()) {
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            } else if (answer.get(0) == request) {
                return OptionalInt.of(Short.toUnsignedInt(answer.getShort(1)));
            } else {
                answer.clear();
            }
        }
        return OptionalInt.empty();
    }
}
