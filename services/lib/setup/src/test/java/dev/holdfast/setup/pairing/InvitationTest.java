package dev.holdfast.setup.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class InvitationTest {

    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final BlockingQueue<String> warnings = new ArrayBlockingQueue<>(10);
    private final Invitation invitation = new Invitation(LOOPBACK, JoinCode.VALID, warnings::add);

    @AfterEach
    void close() {
        invitation.close();
    }

    @Test
    void theRightCodeGetsThroughBesideASilentConnectionAndAfterAWrongCode() throws Exception {
        try (Socket _ = new Socket(LOOPBACK.getAddress(), invitation.address().getPort())) {
            assertThatThrownBy(() -> Channel.connect(invitation.address(), JoinCode.random())).isInstanceOf(SSLException.class);

            try (Channel client = Channel.connect(invitation.address(), invitation.code()); Channel server = invitation.next()) {
                client.send(Map.of("text", "größer\n= \033[2J"));
                assertThat(server.receive(PATIENCE)).isEqualTo(Map.of("text", "größer\n= ?[2J"));
            }
        }
    }

    @Test
    void aClientThatTrustsTheServerButProvesNothingIsRefused() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new Trusting()}, null);

        try (Socket socket = context.getSocketFactory().createSocket(LOOPBACK.getAddress(), invitation.address().getPort())) {
            assertThatThrownBy(() -> new Channel((SSLSocket) socket).receive(PATIENCE)).isInstanceOf(IOException.class);
        }
        assertThat(warnings.take()).contains("did not give the correct code");
    }

    @Test
    void anExpiredCodeAdmitsNobody() throws Exception {
        try (Invitation expired = new Invitation(LOOPBACK, Duration.ZERO, warnings::add);
                Channel late = Channel.connect(expired.address(), expired.code())) {
            assertThatThrownBy(expired::next).hasMessageContaining("expired");
            assertThatThrownBy(() -> late.receive(PATIENCE)).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    private static final class Trusting implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
