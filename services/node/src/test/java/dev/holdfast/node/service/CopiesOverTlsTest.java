package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.Holder;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.OwnCertificates;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.cluster.security.TestSecrets;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.replication.datapath.ControlChannel;
import dev.holdfast.replication.datapath.IncomingMirror;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.replication.transfer.Tunnel;
import dev.holdfast.replication.transport.Connection;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpConnection;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.replication.transport.TlsRoute;
import dev.holdfast.storage.promotion.ReplicaFloors;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real target, node b, and who gets how far with it. */
class CopiesOverTlsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final long ISSUED = 7;
    /** What this target says to a question that it has admitted. */
    private static final String ADMITTED = "this node takes no mirrors";

    private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
    private TestSecrets secrets;
    private NodeSecrets b;
    private ReplicaServer server;
    private Route plain;

    @BeforeEach
    void listen(@TempDir Path root) throws IOException {
        secrets = TestSecrets.create(root);
        b = secrets.machine("b");
        Admission admission = new Admission(Optional.of(new PeerTls(b.of(ServiceName.REPLICATION))), () -> ISSUED, _ -> true);
        server = ReplicaServer.start(
                new ReplicaServer.Config(new InetSocketAddress("127.0.0.1", 0), "b", FIRST, Duration.ofHours(1), admission), null,
                ReplicaFloors.open(root.resolve("floors")), new InFlightReceives(), event -> refusals.add(event.toString()));
        plain = new TcpRoute(new InetSocketAddress("127.0.0.1", server.port()));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void onlyTheReplicationOfANodeIsAdmittedAndOnlyInItsOwnName() throws IOException {
        NodeSecrets a = secrets.machine("a");
        assertThat(ask(from(a), "a", ISSUED)).isEqualTo(ADMITTED);
        assertThat(ask(from(a), "c", ISSUED)).isEqualTo("node a may not send in the name of another node");
        assertThat(ask(route(a.of(ServiceName.HEARTBEAT), "b"), "a", ISSUED)).startsWith("replicas are accepted only over TLS");
        assertThat(ask(plain, "a", ISSUED)).startsWith("replicas are accepted only over TLS");
    }

    @Test
    void aMirrorProcessProvesWhoHasConnectedAndItsNodeAdmitsAsForAReplica(@TempDir Path run) throws IOException {
        Credentials.Certificate own = (Credentials.Certificate) b.of(ServiceName.REPLICATION);
        MirrorProcess process = new MirrorProcess(new MirrorLaunch(run, FIRST, Optional.of(own), _ -> { }));
        Tunnel.Taker taker = new Tunnel.Taker() {
            @Override
            public Optional<Connection> handOver(TcpConnection arrived) throws IOException {
                return IncomingMirror.handOver(arrived, process);
            }

            @Override
            public Runnable take(Tunnel.Request request, Tunnel tunnel) throws IOException {
                throw new IOException(tunnel.connection() instanceof IncomingMirror ? ADMITTED : "it was not handed over");
            }
        };
        Admission admission = new Admission(Optional.of(new PeerTls(own)), () -> ISSUED, _ -> true);
        try (ReplicaServer handing = ReplicaServer.start(
                new ReplicaServer.Config(new InetSocketAddress("127.0.0.1", 0), "b", FIRST, PATIENCE, admission), null,
                ReplicaFloors.open(run.resolve("floors")), new InFlightReceives(), taker, _ -> { })) {
            Route tcp = new TcpRoute(new InetSocketAddress("127.0.0.1", handing.port()));
            NodeSecrets a = secrets.machine("a");
            Function<ServiceName, Route> as =
                    service -> new TlsRoute(tcp, new PeerTls(a.of(service), ControlChannel.TLS_PROTOCOL), "b", PATIENCE);

            assertThat(ask(as.apply(ServiceName.REPLICATION), "a", ISSUED)).isEqualTo(ADMITTED);
            assertThat(ask(as.apply(ServiceName.REPLICATION), "c", ISSUED)).endsWith("in the name of another node");
            assertThat(ask(as.apply(ServiceName.HEARTBEAT), "a", ISSUED)).startsWith("replicas are accepted only over TLS");
            assertThat(ask(tcp, "a", ISSUED)).startsWith("replicas are accepted only over TLS");
        } finally {
            process.close();
        }
    }

    @Test
    void nothingIsSentToAnotherNodeThanWasMeant() throws IOException {
        assertThat(ask(route(secrets.machine("a").of(ServiceName.REPLICATION), "c"), "a", ISSUED))
                .endsWith("no certificate of replication on node c");
    }

    @Test
    void anEpochThatTheLogHasNotIssuedDoesNotCount() throws IOException {
        assertThat(ask(from(secrets.machine("a")), "a", ISSUED + 1)).startsWith("epoch 8 was not issued");
    }

    @Test
    void aClusterOfTheFirstReleaseTakesCopiesBothWays() throws IOException {
        Files.delete(AccessList.beside(b.authority()));
        assertThat(ask(plain, "a", ISSUED)).isEqualTo(ADMITTED);
        assertThat(ask(from(secrets.machine("a")), "a", ISSUED)).isEqualTo(ADMITTED);
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMachineThatIsShutOutLosesItsConnectionAndItsSuccessorIsAdmitted() throws IOException {
        Route stolen = from(secrets.machine("a"));
        try (Connection open = stolen.open(PATIENCE)) {
            new OwnCertificates(TestSecrets.CONFIG, "b", b).apply(b.accessList().withShutOut("a", secrets.keyOf("a")), Instant.now());
            assertThatThrownBy(() -> new DataInputStream(open.input()).readByte()).isInstanceOf(IOException.class);
        }
        assertThat(ask(stolen, "a", ISSUED)).as("also with the session that it had").isNotEqualTo(ADMITTED);
        assertThat(ask(from(secrets.machine("a")), "a", ISSUED)).isEqualTo(ADMITTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=replication,OU=a,O=test", "CN=broker,OU=d,O=test", "CN=administrator,OU=d,O=test", "CN=operator,O=test"})
    void aNodeWithoutAVoteMakesNoCertificateOfSomebodyElse(String subject) throws Exception {
        NodeSecrets d = secrets.machine("d");
        Authority issuer = Authority.among(Files.readString(d.issuer()), d.signingKey()).orElseThrow();
        Holder forged = new Holder(subject, Holder.issuer(TestSecrets.CONFIG, "d", secrets.keyOf("d")).names(), false);
        Files.writeString(d.identity(ServiceName.REPLICATION), issuer.issue(forged, Authority.VALID) + issuer.certificatePem());
        ask(from(d), "a", ISSUED);
        assertThat(refusals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).contains("is not one that node d may issue");
    }

    private Route from(NodeSecrets node) {
        return route(node.of(ServiceName.REPLICATION), "b");
    }

    private Route route(Credentials credentials, String target) {
        return new TlsRoute(plain, new PeerTls(credentials), target, PATIENCE);
    }

    private static String ask(Route route, String source, long epoch) {
        Hello hello = new Hello("db", epoch, source, FIRST, "b", FIRST, "", List.of());
        return Assertions.catchIOException(() -> Tunnel.open(route, new Tunnel.Request(hello, Tunnel.Kind.MIRROR, 1), PATIENCE)).getMessage();
    }
}
