package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Asks a network who has an address. The request names no sender address, so nobody learns anything from it (RFC 5227). */
public final class ArpProbe {

    /** Far shorter than the RFC's seconds: clients wait meanwhile, and a machine on a wire answers within a millisecond. */
    private static final Duration WAIT = Duration.ofMillis(50);

    private static final int ROUNDS = 2;
    private static final int MOST_FRAMES = 1_000;
    private static final int EAGAIN = 11;
    private static final short REPLY = 2;
    private static final int OPERATION_AT = 20;
    private static final int SENDER_HARDWARE_AT = 22;
    private static final int SENDER_AT = 28;
    private static final int FRAME_BYTES = 42;

    private ArpProbe() {}

    /**
     * The hardware addresses that answer for it; none where there is no ARP. Whoever also answers for this machine's own address
     * is a proxy that answers for all, and is left out.
     */
    public static Set<String> answering(GuestAddress address) throws IOException, InterruptedException {
        Link link = Interfaces.link(address.interfaceName()).orElse(null);
        if (link == null || !link.ethernet() || link.hardware().length != Announcement.HARDWARE_BYTES) {
            return Set.of();
        }
        Set<String> answering = ask(link, address.bytes());
        Optional<Interfaces.Entry> own = Interfaces.entries().stream()
                .filter(entry -> entry.link() == link.index() && entry.lasting())
                .findFirst();
        if (!answering.isEmpty() && own.isPresent()) {
            answering.removeAll(ask(link, own.get().local()));
        }
        return answering;
    }

    private static Set<String> ask(Link link, byte[] address) throws IOException, InterruptedException {
        Set<String> answering = new TreeSet<>();
        int protocol = ByteBuffer.allocate(Short.BYTES).putShort(Announcement.ETHERTYPE_ARP).order(ByteOrder.nativeOrder()).getShort(0);
        try (KernelSocket socket = KernelSocket.open(KernelSocket.AF_PACKET, protocol)) {
            for (int round = 0; round < ROUNDS; round++) {
                socket.send(Announcement.request(link.hardware(), new byte[Announcement.ADDRESS_BYTES], address),
                        Announcement.socketAddress(link.index()));
                Thread.sleep(WAIT);
                received(socket).stream()
                        .filter(frame -> isReply(frame, address))
                        .forEach(frame -> answering.add(HexFormat.ofDelimiter(":").formatHex(frame, SENDER_HARDWARE_AT, SENDER_AT)));
            }
        }
        return answering;
    }

    private static List<byte[]> received(KernelSocket socket) throws IOException {
        List<byte[]> frames = new ArrayList<>();
        try {
            while (frames.size() < MOST_FRAMES) {
                frames.add(socket.receive(FRAME_BYTES));
            }
        } catch (KernelSocket.Refused refused) {
            if (refused.errno() != EAGAIN) {
                throw refused;
            }
        }
        return frames;
    }

    private static boolean isReply(byte[] frame, byte[] address) {
        return frame.length == FRAME_BYTES
                && ByteBuffer.wrap(frame).getShort(OPERATION_AT) == REPLY
                && Arrays.equals(frame, SENDER_AT, SENDER_AT + address.length, address, 0, address.length);
    }
}
