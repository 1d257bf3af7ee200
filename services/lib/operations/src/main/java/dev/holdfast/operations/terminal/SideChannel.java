package dev.holdfast.operations.terminal;

import dev.holdfast.cluster.security.PinnedTls;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyPair;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;

/** A connection to a node for bulk data. The request on the log names this side's key, and its answer the node's. */
public final class SideChannel {

    private static final Pattern OPEN = Pattern.compile("open at ([0-9a-f.:]+) port (\\d{1,5}), key ([0-9a-f]{64})");
    private static final int CONNECT_MILLIS = 10_000;

    private SideChannel() {}

    /**
     * @param request for the pin of this side's key
     * @throws Failure if it is refused, or the node cannot be reached
     */
    public static Duplex open(Operator operator, Function<String, OperatorCommand.Request> request) {
        KeyPair key = PinnedTls.newKey();
        OperatorCommand.Request asked = request.apply(PinnedTls.pin(key.getPublic()));
        Operator.Answer answer = operator.ask(asked).orFailed();
        Matcher place = OPEN.matcher(answer.text());
        if (!place.matches() || !answer.target().equals(asked.target())) {
            throw Failure.failed("the node of " + answer.target() + " answered: " + answer.text());
        }
        try {
            return connect(
                    new InetSocketAddress(place.group(1), Integer.parseInt(place.group(2))),
                    new PinnedTls(key, place.group(3)::equals));
        } catch (IOException failed) {
            throw Failure.failed(
                    "cannot reach %s at %s port %s: %s. Check the firewall of its node"
                            .formatted(asked.target(), place.group(1), place.group(2), failed.getMessage()),
                    failed);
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
