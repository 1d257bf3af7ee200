package dev.holdfast.replication.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaServerTest {

    private static final int CLOSES = 1000;

    @TempDir
    Path folder;

    /** An owner would wait for its stall limit at a port behind which nobody is. */
    @Test
    void aClosedOneRefusesConnectionsHoweverSoonItIsClosed() throws Exception {
        Store store = Store.open(folder);
        ReplicaServer.Config config = new ReplicaServer.Config(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "b", Store.LIFE, Duration.ofSeconds(30));
        for (int round = 0; round < CLOSES; round++) {
            ReplicaServer server =
                    ReplicaServer.start(config, store.driver, store.floors, new InFlightReceives(), event -> {});
            server.close();
            TransferTest.awaitRefusal(server.port());
        }
    }

    @Test
    void aNodeIsBelievedOnlyAboutItsOwnGuestsAndNoRefusalRaisesTheFloor() throws Exception {
        Store owner = Store.open(folder.resolve("a"));
        Store target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
        String honest = owner.snapshot(5, 1).id();
        String boasting = owner.snapshot(9, 1).id();
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        Map<String, GuestState> log = Map.of(
                Store.GUEST, GuestState.declared(spec).edited(edit -> edit.runners = List.of(new Runner("a", Store.LIFE, 5))),
                "own", GuestState.declared(spec.with(GuestSpec::name, "own")).edited(edit -> edit.runners = List.of(new Runner("c", Store.LIFE, 9))));
        Duration patience = Duration.ofMinutes(1);
        ReplicaServer.Config config = new ReplicaServer.Config(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "b", Store.LIFE, patience,
                Admission.byLog(Optional.empty(), () -> 9, name -> Optional.ofNullable(log.get(name))));
        ReplicaSender sender = new ReplicaSender(owner.driver, new ReplicaSender.Config(patience, patience, patience), Bandwidth.UNLIMITED);

        try (ReplicaServer server = ReplicaServer.start(config, target.driver, target.floors, new InFlightReceives(), _ -> {})) {
            Route route = new TcpRoute(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));

            assertThat(sender.send(route, hello(Store.GUEST, 9, "c", boasting), _ -> {})).asString().contains("epoch 9 was not issued to c for db");
            assertThat(sender.send(route, hello("own", 9, "c", boasting), _ -> {})).as("with the volume of db").isInstanceOf(SendOutcome.Refused.class);
            assertThat(sender.send(route, hello(Store.GUEST, 5, "a", boasting), _ -> {})).asString().contains("its sender has only epoch 5");
            assertThat(sender.send(route, hello(Store.GUEST, 5, "a", honest), _ -> {})).isInstanceOf(SendOutcome.Stored.class);
        }
        assertThat(target.driver.replicas(Store.GUEST)).extracting(StoredSnapshot::id).containsExactly(honest);
    }

    private static Hello hello(String guest, long epoch, String source, String snapshot) {
        return new Hello(guest, epoch, source, Store.LIFE, "b", Store.LIFE, snapshot, List.of(), Optional.empty(), Store.GUEST);
    }
}
