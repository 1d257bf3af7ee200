package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.datapath.MirrorLaunch;
import dev.holdfast.replication.datapath.MirrorProcess;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.mirror.MirrorStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The write logs that an earlier process has left. */
class MirrorsTest {
    @TempDir
    private Path folder;

    private Store store;
    private volatile GuestState guest;
    private Path log;

    @BeforeEach
    void leaveALostLog() throws IOException {
        store = Store.open(folder.resolve("b"));
        new MirrorStore(store.driver, Store.GUEST).begin(1, 5).close();
        log = store.driver.mirrors().resolve(Store.GUEST).resolve("1-5");
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, List.of("db"))
                .set(GuestSpec::port, 1)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        ClusterState state = Fold.apply(ClusterState.EMPTY, new GuestEvent.GuestDeclared(Store.GUEST, spec));
        state = Fold.apply(
                state,
                new MirrorEvent.MirrorChanged(Store.GUEST, new Mirror(1, 6, Mirror.Stage.LOST, "b", null, "gone", 1)));
        guest = state.guests().get(Store.GUEST);
        assertThat(log).exists();
    }

    @Test
    void oneGoesOnceAReplicaOnItsOwnNodeHoldsItsWrites() throws IOException {
        try (Mirrors mirrors = mirrors()) {
            mirrors.tidy();
            assertThat(log).exists();

            Snapshot newer = new Snapshot("s", 1, 9, Duration.ZERO, "a", Store.LIFE);
            guest = guest.edited(edit -> edit.replicas = Map.of("c", newer));
            mirrors.tidy();
            assertThat(log).exists();

            guest = guest.edited(edit -> edit.replicas = Map.of("b", newer, "c", newer));
            mirrors.tidy();
            assertThat(log).doesNotExist();
        }
    }

    @Test
    void oneThatIsNeverReplayedMakesRoomForAReplica() throws IOException {
        try (Mirrors mirrors = mirrors()) {
            mirrors.makeRoom(new Hello(
                    Store.GUEST, 1, "a", Store.LIFE, "b", Store.LIFE, "s", List.of(), Optional.empty(), Store.GUEST));

            assertThat(log).doesNotExist();
        }
    }

    private Mirrors mirrors() throws IOException {
        Peers peers = new Peers(List::of, () -> List.of(guest), _ -> null, _ -> null, Duration.ZERO, 0);
        return new Mirrors(
                new MirrorNode(
                        "b",
                        store.driver,
                        () -> folder,
                        peers,
                        _ -> Optional.of(guest),
                        _ -> {},
                        _ -> true,
                        () -> false,
                        () -> Duration.ZERO),
                new MirrorProcess(new MirrorLaunch(folder, Store.LIFE, Optional.empty(), _ -> {})));
    }
}
