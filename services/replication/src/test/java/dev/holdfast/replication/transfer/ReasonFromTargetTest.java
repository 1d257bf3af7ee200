package dev.holdfast.replication.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replication.transport.Bandwidth;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps a target from storing a copy is told by its owner, who people ask. */
class ReasonFromTargetTest {

    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @Test
    void aFailureThatNobodyExpectedIsToldToo() throws Exception {
        assertThat(detail(step -> {
            if (step == Steps.Step.MANIFEST_READ) {
                throw new IllegalStateException("strange name");
            }
        })).isEqualTo("IO: java.lang.IllegalStateException: strange name");
    }

    @Test
    void aFailureOfTheTargetsDiskIsTold() throws Exception {
        assertThat(detail(step -> {
            if (step == Steps.Step.TREE_SYNCED) {
                throw new IOException("Input/output error");
            }
        })).isEqualTo("IO: Input/output error");
    }

    /** The copy is a base all the same, and stays one. */
    @Test
    void aCopyThatNoGuestCouldRunOnIsStoredAndSaysWhy() throws Exception {
        Store owner = Store.open(folder.resolve("a"));
        Store target = Store.open(folder.resolve("b"));

        assertThat(send(owner, target, withoutKey(target.driver))).isInstanceOfSatisfying(
                SendOutcome.Unusable.class,
                kept -> assertThat(kept.detail()).isEqualTo("b holds the copy, but could not run on it: no key"));

        StoredSnapshot first = owner.driver.newest(Store.GUEST).orElseThrow();
        assertThat(target.driver.newest(Store.GUEST)).contains(first);
        owner.snapshot(1, 2);
        owner.snapshot(1, 3);
        owner.driver.retain(Store.GUEST, 1, Set.of());
        assertThat(owner.driver.snapshots(Store.GUEST)).contains(first).hasSize(2);
    }

    private static VolumeDriver withoutKey(VolumeDriver driver) {
        return (VolumeDriver) Proxy.newProxyInstance(
                VolumeDriver.class.getClassLoader(), new Class<?>[] {VolumeDriver.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(driver, arguments);
                    return answer instanceof ReceiveOutcome.Stored stored
                            ? new ReceiveOutcome.Stored(stored.snapshot(), stored.bytes(), Optional.of("no key"))
                            : answer;
                });
    }

    private String detail(Steps atTarget) throws Exception {
        Store target = Store.open(folder.resolve("b"), atTarget);
        return ((SendOutcome.Failed) send(Store.open(folder.resolve("a")), target, target.driver)).detail();
    }

    private static SendOutcome send(Store owner, Store target, VolumeDriver driver) throws Exception {
        owner.driver.create(Store.GUEST);
        StoredSnapshot snapshot = owner.snapshot(1, 1);
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InFlightReceives receives = new InFlightReceives();
        try (ReplicaServer server = ReplicaServer.start(
                new ReplicaServer.Config(anyPort, "b", Store.LIFE, LONG),
                driver, target.floors, receives, event -> { })) {
            ReplicaSender sender =
                    new ReplicaSender(owner.driver, new ReplicaSender.Config(LONG, LONG, LONG), Bandwidth.UNLIMITED);
            Hello hello = new Hello(
                    Store.GUEST, 1, "a", Store.LIFE, "b", Store.LIFE, snapshot.id(), sender.bases(Store.GUEST, snapshot.id()));
            SendOutcome outcome = sender.send(new TcpWay().to(server), hello, progress -> { });
            // The target still writes to its folder after its last answer.
            while (receives.count(Store.GUEST) > 0) {
                Thread.sleep(5);
            }
            return outcome;
        }
    }
}
