package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.replication.transfer.InFlightReceives;
import dev.holdfast.replication.transfer.ReplicaServer;
import dev.holdfast.storage.directory.Store;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mirror process outlives its node's service, and no incarnation. */
@NullMarked
@Tag("long")
class MirrorProcessTest extends RelayedMachine {
    @Test
    void theNextServiceAdoptsTheLinkAndTheNextIncarnationEndsIt() throws Exception {
        server.close();
        disks = new RelayedDisks(machine, process("a", Store.LIFE));
        io("write -f -q -P 7 0 4k");
        assertThat(link(1).failure()).isNull();
        assertThat(process("b", Store.LIFE).overview().silence()).hasSize(1);

        ProcessIdentity earlier = identity("b");
        assertThat(process("b", new Incarnation(9, 9)).overview().silence()).isEmpty();
        assertThat(earlier.isAlive()).isFalse();
        Future<?> written = waiting(() -> io("write -q -P 8 0 4k"));
        disks.release();
        assertThat(written).succeedsWithin(PATIENCE);
    }

    @Test
    void aPromotionEndsASessionThatAnEarlierServiceHasAdmitted() throws Exception {
        try (Mirrors next = new Mirrors(node(target, Optional.empty(), _ -> {}), process("b", Store.LIFE))) {
            assertThat(next.endBefore(Store.GUEST, 2, PATIENCE)).isTrue();
        }

        waiting(() -> io("write -q -P 7 0 4k"));
        assertThatThrownBy(() -> connect(2)).hasMessageContaining("cut");
    }

    @Test
    void withTwoLinksAWriteWaitsForBothAndEitherLogIsWhole() throws Exception {
        connect(2);
        Snapshot replica = replicate(1);
        write(new Random(75));
        disks.fail(1, "a test");
        Future<?> written = waiting(() -> io("write -f -q -P 7 0 4k"));
        disks.release(1);
        assertThat(written).succeedsWithin(PATIENCE);

        assertReplays(2, replica);
    }

    @Test
    void aMirrorThatIsNotRecognisedByItsFirstBytesIsRelayedThroughTheNode() throws Exception {
        disks.release();
        server.close();
        server = ReplicaServer.start(
                new ReplicaServer.Config(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "b", Store.LIFE, PATIENCE),
                target.driver,
                target.floors,
                new InFlightReceives(),
                there::take,
                _ -> {});
        connect(2);
        Snapshot replica = replicate(1);
        write(new Random(76));

        assertReplays(2, replica);
    }
}
