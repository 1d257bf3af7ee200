package dev.holdfast.node.links;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.node.Processes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process of the links as it is started, with its small heap. */
class LinksMemoryTest {

    private static final int CONNECTIONS = 8;
    /** More than all of them together may hold in that heap. */
    private static final int MOST_EACH = 8 * 1024 * 1024;
    private static final int TRIES_WITHOUT_PROGRESS = 30;
    /** Together three times that heap. */
    private static final int DELAYED_CONNECTIONS = 48;
    private static final int DELAYED_EACH = 1024 * 1024;

    @TempDir
    Path root;

    @Test
    void sendersAreMadeToWaitForReceiversThatDoNotRead() throws Exception {
        try (Between between = new Between()) {
            between.receiver.setOption(StandardSocketOptions.SO_RCVBUF, 64 * 1024);
            for (int i = 0; i < CONNECTIONS; i++) {
                flood(between.connect());
            }

            SocketChannel another = between.connect();
            another.write(ByteBuffer.wrap(new byte[] {42}));
            assertThat(between.lastReceiver().read(ByteBuffer.allocate(1))).isEqualTo(1);
            assertThat(between.links.isAlive()).isTrue();
        }
    }

    @Test
    void whatIsDelayedOnManyConnectionsFitsIntoTheHeapAndArrivesWhole() throws Exception {
        try (Between between = new Between()) {
            LinksClient links = new LinksClient(between.folder);
            links.delay("a", "b", Duration.ofSeconds(1));
            byte[] content = new byte[DELAYED_EACH];
            new Random(1).nextBytes(content);
            Map<SocketChannel, Integer> sent = new HashMap<>();
            for (int i = 0; i < DELAYED_CONNECTIONS; i++) {
                SocketChannel sender = between.connect();
                sender.configureBlocking(false);
                sent.put(between.lastReceiver(), sender.write(ByteBuffer.wrap(content)));
            }
            Thread.sleep(300);
            links.heal("a", "b");

            for (Map.Entry<SocketChannel, Integer> each : sent.entrySet()) {
                ByteBuffer all = ByteBuffer.allocateDirect(each.getValue());
                while (all.hasRemaining() && each.getKey().read(all) >= 0) {
                    // Until all is there.
                }
                assertThat(all.flip()).isEqualTo(ByteBuffer.wrap(content, 0, each.getValue()));
            }
            assertThat(between.links.isAlive()).isTrue();
        }
    }

    @Test
    void nothingOvertakesWhatWasDelayedBeforeTheLinkHealed() throws Exception {
        try (Between between = new Between()) {
            LinksClient links = new LinksClient(between.folder);
            SocketChannel sender = between.connect();
            links.delay("a", "b", Duration.ofSeconds(1));
            sender.write(ByteBuffer.wrap(new byte[] {1}));
            links.heal("a", "b");
            sender.write(ByteBuffer.wrap(new byte[] {2}));

            assertThat(between.lastReceiver().socket().getInputStream().readNBytes(2)).containsExactly(1, 2);
        }
    }

    /** The links of a cluster, and who listens as node b. */
    private final class Between implements AutoCloseable {
        final ClusterFolder folder = new ClusterFolder(root);
        final ServerSocketChannel receiver = ServerSocketChannel.open();
        final Process links;
        private final Net net = new Net("127.98");
        private final Processes processes = new Processes(folder);
        private final List<SocketChannel> open = new ArrayList<>();

        Between() throws IOException {
            ConfigFile.write(folder.clusterYaml(), new ClusterConfig("test", "AAAAAAAAAAAAAAAAAAAAAA", net,
                    List.of("a", "b", "c"), "fast", Optional.empty(), Optional.empty()));
            Files.createDirectories(folder.links());
            links = processes.startLinks();
        }

        /** Opens a connection from a to b, and returns a's end. */
        SocketChannel connect() throws IOException {
            if (receiver.getLocalAddress() == null) {
                receiver.bind(new InetSocketAddress(net.real(2), Ports.BROKER));
            }
            SocketChannel sender = SocketChannel.open(new InetSocketAddress(net.relay(1, 2), Ports.BROKER));
            open.add(sender);
            open.add(receiver.accept());
            return sender;
        }

        /** b's end of the newest connection. */
        SocketChannel lastReceiver() {
            return open.getLast();
        }

        @Override
        public void close() throws IOException {
            for (SocketChannel channel : open) {
                channel.close();
            }
            receiver.close();
            processes.close();
        }
    }

    private static void flood(SocketChannel sender) throws IOException, InterruptedException {
        sender.configureBlocking(false);
        ByteBuffer chunk = ByteBuffer.allocateDirect(64 * 1024);
        int sent = 0;
        for (int idle = 0; idle < TRIES_WITHOUT_PROGRESS && sent < MOST_EACH; idle++) {
            int written = sender.write(chunk.clear());
            if (written > 0) {
                sent += written;
                idle = 0;
            } else {
                Thread.sleep(10);
            }
        }
    }
}
