package dev.holdfast.operations.terminal;

import dev.holdfast.cluster.security.PinnedTls;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.UsageSample;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;

/** Connects to the screen, serial line or log of a guest on any node. The log records who does, and names the keys of both sides. */
public record Viewer(Operator operator, String guest) {

    private static final Pattern OPEN = Pattern.compile("open at ([0-9a-f.:]+) port (\\d{1,5}), key ([0-9a-f]{64})");
    private static final int CONNECT_MILLIS = 10_000;

    /** @throws Failure if it is refused, or the node cannot be reached */
    public Duplex open(GuestAction what) {
        KeyPair key = PinnedTls.newKey();
        String answer = operator.ask(new OperatorCommand.RequestAction(guest, what, PinnedTls.pin(key.getPublic())))
                .orFailed()
                .text();
        Matcher place = OPEN.matcher(answer);
        if (!place.matches()) {
            throw Failure.failed("the node of " + guest + " answered: " + answer);
        }
        try {
            return connect(
                    new InetSocketAddress(place.group(1), Integer.parseInt(place.group(2))),
                    new PinnedTls(key, place.group(3)::equals));
        } catch (IOException failed) {
            throw Failure.failed(
                    "cannot reach %s at %s port %s: %s. Check the firewall of its node"
                            .formatted(guest, place.group(1), place.group(2), failed.getMessage()),
                    failed);
        }
    }

    /** The end of its output. */
    public String log() {
        return read(GuestAction.LOG);
    }

    /** What it has used on its present node in the last hours, oldest first. */
    public List<UsageSample> usage() {
        return read(GuestAction.USAGE).lines().map(UsageSample::parse).toList();
    }

    private String read(GuestAction what) {
        try (Duplex text = open(what)) {
            return new String(text.in().readNBytes(1 << 20), StandardCharsets.UTF_8);
        } catch (IOException cut) {
            throw Failure.failed("the connection to the node of " + guest + " was cut: " + cut.getMessage(), cut);
        }
    }

    private static Duplex connect(InetSocketAddress address, PinnedTls tls) throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(address, CONNECT_MILLIS);
            Duplex.keepAlive(plain);
            plain.setSoTimeout(CONNECT_MILLIS);
            SSLSocket secured = tls.handshake(plain, true);
            plain.setSoTimeout(0);
            return new Duplex(secured.getInputStream(), secured.getOutputStream(), plain);
        } catch (IOException failed) {
            plain.close();
            throw failed;
        }
    }
}
