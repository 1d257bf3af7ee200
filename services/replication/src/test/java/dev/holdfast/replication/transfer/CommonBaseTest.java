package dev.holdfast.replication.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a long transfer, its snapshot is old enough for retention, and the only base of the next one. */
class CommonBaseTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SLOW_STORAGE = Duration.ofMillis(200);

    @TempDir
    Path folder;

    private Store owner;
    private Store target;
    private StoredSnapshot sent;
    private StoredSnapshot next;
    private volatile boolean isStored;

    @BeforeEach
    void twoSnapshots() throws IOException {
        owner = Store.open(folder.resolve("a"));
        target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        sent = owner.snapshot(1, 1);
        next = owner.snapshot(1, 2);
    }

    @Test
    void retentionAtTheEndOfATransferKeepsItsSnapshot() throws Exception {
        VolumeDriver retaining = proxy(VolumeDriver.class, (_, method, arguments) -> {
            if ("noteCommon".equals(method.getName())) {
                Thread.sleep(SLOW_STORAGE);
                owner.driver.retain(Store.GUEST, 1, Set.of());
            }
            return method.invoke(owner.driver, arguments);
        });

        send(retaining, sent, UnaryOperator.identity());

        expectAnIncrement();
    }

    @Test
    void aFullCopyWhoseAnswerIsLostStaysABase() throws Exception {
        assertThat(send(owner.driver, sent, this::withoutLastAnswer)).isInstanceOf(SendOutcome.Failed.class);
        owner.driver.retain(Store.GUEST, 1, Set.of());

        expectAnIncrement();
    }

    private void expectAnIncrement() throws Exception {
        assertThat(send(owner.driver, next, UnaryOperator.identity()))
                .isInstanceOfSatisfying(
                        SendOutcome.Stored.class,
                        stored -> assertThat(stored.base()).contains(sent.id()));
    }

    private Connection withoutLastAnswer(Connection whole) {
        InputStream answers = new FilterInputStream(whole.input()) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int read = super.read(buffer, offset, length);
                if (isStored) {
                    throw new IOException("Connection reset");
                }
                return read;
            }
        };
        return proxy(
                Connection.class,
                (_, method, arguments) -> "input".equals(method.getName()) ? answers : method.invoke(whole, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private SendOutcome send(VolumeDriver driver, StoredSnapshot snapshot, UnaryOperator<Connection> network)
            throws Exception {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InFlightReceives receives = new InFlightReceives();
        Hello hello = new Hello(
                Store.GUEST,
                1,
                "a",
                Store.LIFE,
                "b",
                Store.LIFE,
                snapshot.id(),
                driver.bases(Store.GUEST, snapshot.id()));
        try (ReplicaServer server = ReplicaServer.start(
                        new ReplicaServer.Config(anyPort, "b", Store.LIFE, LONG),
                        target.driver,
                        target.floors,
                        receives,
                        this::see);
                Connection connection = network.apply(new TcpWay().to(server).open(LONG))) {
            return new Sending(
                            driver, new ReplicaSender.Config(LONG, LONG, LONG), Bandwidth.UNLIMITED, connection, hello)
                    .send(_ -> {});
        } finally {
            // A target still writes to its folder after its last answer.
            assertThat(receives.killAll(Store.GUEST, LONG)).isTrue();
        }
    }

    private void see(ReceiveEvent event) {
        if (event instanceof ReceiveEvent.Stored) {
            isStored = true;
        }
    }
}
