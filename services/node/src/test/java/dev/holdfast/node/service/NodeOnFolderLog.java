package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.host.process.Command;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.OpenSslProvider;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.recovery.ReadinessWatch;
import dev.holdfast.replication.RoutedSender;
import dev.holdfast.replication.RunAncestors;
import dev.holdfast.replication.datapath.MirrorRoute;
import dev.holdfast.replication.transfer.Admission;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.replication.transport.TlsRoute;
import dev.holdfast.schemas.SchemaCatalogue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The process of one of {@link TwoNodes}: {@code NAME SHARED-FOLDER OWN-FOLDER HOST:PORT-OF-A HOST:PORT-OF-B [DATASET]}. It ends when
 * the shared folder holds a file named end.
 */
final class NodeOnFolderLog {
    private NodeOnFolderLog() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String node = arguments[0];
        Path shared = Path.of(arguments[1]);
        NodeFolder folder = new NodeFolder(Files.createDirectories(Path.of(arguments[2])));
        Files.createSymbolicLink(folder.logs(), shared.resolve(node));
        Map<String, InetSocketAddress> addresses = Map.of("a", address(arguments[3]), "b", address(arguments[4]));
        ClusterConfig cluster = new ClusterConfig(
                "test",
                "A".repeat(22),
                new Net("127.77"),
                TwoNodes.VOTERS,
                "fast",
                Optional.empty(),
                Stream.of(arguments).skip(5).findFirst());
        Storage storage = new Storage(new NodeConfig(cluster, node), folder, SchemaIds.derived(SchemaCatalogue.load()));
        if (node.equals("a")) {
            importFiles(shared.resolve("volume"), storage);
        }

        FolderLog records = new FolderLog(shared.resolve("log"));
        long began = System.nanoTime();
        GuardedServices.Log log = new GuardedServices.Log(
                records::state, records.producer(), () -> Duration.ofNanos(System.nanoTime() - began));
        Optional<Credentials.Certificate> certificate = Optional.of(shared.resolve("secrets-" + node))
                .filter(Files::exists)
                .map(secrets -> (Credentials.Certificate) new NodeSecrets(secrets).of(ServiceName.REPLICATION));
        Optional<PeerTls> tls = certificate.map(PeerTls::new);
        tls.ifPresent(_ -> OpenSslProvider.install());
        Duration limit = GuardedServices.PATIENCE;
        Function<String, Route> routes = other -> {
            Route plain = new TcpRoute(addresses.get(other));
            return tls.isPresent() ? new TlsRoute(plain, tls.get(), other, limit) : plain;
        };
        Function<String, MirrorRoute> mirrorRoutes = other -> new MirrorRoute(
                addresses.get(other).getHostString(),
                null,
                addresses.get(other).getPort(),
                null,
                tls.isPresent(),
                limit);
        RoutedSender sender = new RoutedSender(
                node,
                GuardedServices.LIFE,
                storage.driver(),
                new RunAncestors(storage.driver(), folder.machine().resolve("ancestors"), log::guest),
                routes,
                limit,
                limit,
                Bandwidth.UNLIMITED,
                _ -> Optional.of(GuardedServices.LIFE));
        Admission admission = Admission.byLog(
                tls,
                () -> records.state().epochs(),
                name -> Optional.ofNullable(records.state().guests().get(name)));

        records.read();
        try (GuardedServices services = new GuardedServices(
                        node,
                        folder,
                        storage,
                        log,
                        new GuardedServices.Network(
                                addresses.get(node), admission, sender, routes, mirrorRoutes, certificate));
                ReadinessWatch _ = services.watchReadiness()) {
            while (Files.notExists(shared.resolve("end")) && Files.exists(shared)) {
                for (Decision decision : records.read()) {
                    if (decision.event() instanceof GuestOrder order) {
                        services.give(order);
                    }
                }
                Thread.sleep(100);
            }
        }
        System.exit(0);
    }

    private static InetSocketAddress address(String text) {
        String[] parts = text.split(":", -1);
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }

    private static void importFiles(Path from, Storage storage) throws IOException {
        assertThat(storage.volumes().create(TwoNodes.GUEST)).isEmpty();
        storage.volumes().expectDisks(TwoNodes.GUEST);
        String live = storage.live(TwoNodes.GUEST).toString();
        assertThat(Command.of("cp", "-r", "--sparse=always", from + "/.", live)
                        .unlimited()
                        .run()
                        .succeeded())
                .isTrue();
    }
}
