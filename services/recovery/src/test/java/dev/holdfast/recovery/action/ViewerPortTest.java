package dev.holdfast.recovery.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.security.PinnedTls;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViewerPortTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    @Test
    void onlyTheNamedKeyGetsInAndOnlyOnce() throws IOException {
        KeyPair named = PinnedTls.newKey();
        try (ViewerPort port = new ViewerPort(new InetSocketAddress(HERE, 0))) {
            String[] place = port.expect(
                            PinnedTls.pin(named.getPublic()),
                            viewer -> viewer.out().write(42))
                    .split("[ ,]+");
            int number = Integer.parseInt(place[4]);

            assertThatThrownBy(() -> read(number, PinnedTls.newKey(), place[6]))
                    .as("another viewer")
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> read(number, named, "0".repeat(64)))
                    .as("another node")
                    .isInstanceOf(IOException.class);
            assertThat(read(number, named, place[6])).isEqualTo(42);
            assertThatThrownBy(() -> read(number, named, place[6]))
                    .as("a second time")
                    .isInstanceOf(IOException.class);
        }
    }

    private static int read(int port, KeyPair viewer, String node) throws IOException {
        try (Socket plain = new Socket(HERE, port)) {
            return new DataInputStream(new PinnedTls(viewer, node::equals)
                            .handshake(plain, true)
                            .getInputStream())
                    .readByte();
        }
    }

    @Test
    void anOrderThatIsReadAgainIsNotCarriedOutAgain(@TempDir Path run) throws IOException {
        NodeFacts node = new NodeFacts("a", new Incarnation(1, 1), run, null, run, "id", run, null, null, null, null);
        assertThat(new GuestActions(node, null).claim(7)).isTrue();
        assertThat(new GuestActions(node, null).claim(7)).isFalse();
        assertThat(new GuestActions(node, null).claim(8)).isTrue();
    }

    @Test
    void aChangeOfTheAccessListEndsAViewer() throws IOException {
        KeyPair named = PinnedTls.newKey();
        AtomicLong version = new AtomicLong();
        try (ViewerPort port = new ViewerPort(new InetSocketAddress(HERE, 0), version::get)) {
            String[] place = port.expect(PinnedTls.pin(named.getPublic()), viewer -> {
                        version.incrementAndGet();
                        viewer.in().read();
                    })
                    .split("[ ,]+");

            assertThatThrownBy(() -> read(Integer.parseInt(place[4]), named, place[6]))
                    .isInstanceOf(IOException.class);
            assertThat(version).hasValue(1);
        }
    }

    @Test
    void idleStrangersDoNotKeepAViewerOut() throws IOException {
        KeyPair named = PinnedTls.newKey();
        List<Socket> idle = new ArrayList<>();
        try (ViewerPort port = new ViewerPort(new InetSocketAddress(HERE, 0))) {
            String[] place = port.expect(
                            PinnedTls.pin(named.getPublic()),
                            viewer -> viewer.out().write(42))
                    .split("[ ,]+");
            while (idle.size() < 100) {
                idle.add(new Socket(HERE, Integer.parseInt(place[4])));
            }

            assertThat(read(Integer.parseInt(place[4]), named, place[6])).isEqualTo(42);
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }
}
