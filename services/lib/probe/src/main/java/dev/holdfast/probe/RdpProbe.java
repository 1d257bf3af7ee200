package dev.holdfast.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;
import java.util.concurrent.Callable;

/** Answered when Remote Desktop confirms an X.224 connection request ([MS-RDPBCGR] 2.2.1.1 and 2.2.1.2). */
record RdpProbe(String address, int port) implements Callable<Void> {

    /** TPKT header, connection request, and the offer of TLS and CredSSP. */
    private static final byte[] REQUEST = HexFormat.of().parseHex("03000013" + "0ee00000000000" + "0100080003000000");

    private static final int TPKT_VERSION = 3;
    private static final int CODE_AT = 5;
    private static final int CONFIRM = 0xd0;

    @Override
    public Void call() throws IOException {
        // A channel, so that the end of the probe's time interrupts it.
        try (SocketChannel channel = SocketChannel.open(new InetSocketAddress(address, port))) {
            channel.write(ByteBuffer.wrap(REQUEST));
            byte[] reply = Channels.newInputStream(channel).readNBytes(CODE_AT + 1);
            if (reply.length <= CODE_AT || reply[0] != TPKT_VERSION || (reply[CODE_AT] & 0xf0) != CONFIRM) {
                throw new IOException("Remote Desktop does not answer on port " + port);
            }
            return null;
        }
    }
}
