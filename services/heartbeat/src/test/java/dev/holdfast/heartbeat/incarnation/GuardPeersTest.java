package dev.holdfast.heartbeat.incarnation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.heartbeat.GuardPeers;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.crypto.KeyAgreement;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the guard of a learns when the host of another node is revoked, replaced or removed. Node d is no voter. */
@NullMarked
@Timeout(60)
class GuardPeersTest {
    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final ClusterSettings SETTINGS = new ClusterSettings(
            1,
            "cluster-1",
            "topic-1",
            List.of("a", "b", "c"),
            List.of(new NonVoter("d", 4, "127.0.0.4")),
            Timing.FAST,
            ClusterSettings.COLD_START_WAIT,
            ClusterSettings.SUSPECT_ROUNDS,
            Map.of("a", "host-a", "b", "host-b", "c", "host-c", "d", "host-d"),
            "test",
            "test",
            Map.of(),
            null,
            null);

    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private final MemoryGuard guard = new MemoryGuard();
    private final GuardPeers peers =
            new GuardPeers("a", SETTINGS, guard, new TestNode.LoopbackGuards(revoked), () -> null);

    @AfterEach
    void close() {
        peers.close();
    }

    @Test
    void aRevokedNodeGetsNoPromisesAndStillCountsAmongTheVoters() throws Exception {
        peers.begin(false);
        assertThat(next(guard.peers).refused()).isEmpty();

        revoked.add("host-b");

        PeerList told = next(guard.peers);
        assertThat(told.refused()).containsExactly("b");
        assertThat(told.voters()).containsExactly("a", "b", "c");
        assertThat(told.addresses()).containsKey("b");
    }

    @Test
    void theKeyOfARevokedNodeIsReplacedAndNoHeartbeatBringsItBack() throws Exception {
        beginAndHear("b", FIRST);

        revoked.add("host-b");
        String unowned = next(guard.keys);
        peers.refuse("b", false);
        peers.heard(TestNode.heartbeat("b", new Incarnation(1, 2), "thief"));
        hear("c", FIRST, "guard-c");
        hear("d", FIRST, "guard-d");

        assertThat(guard.keyByNode).containsEntry("b", unowned);
        // The guard keeps the old key if it cannot use the new one.
        assertThat(secretWith(unowned)).hasSize(32);
    }

    @Test
    void aGuardThatWasResumedLosesTheKeyOfANodeThatWasRevokedMeanwhile() throws Exception {
        guard.keyByNode.put("b", "guard-b");
        revoked.add("host-b");

        peers.begin(true);

        assertThat(next(guard.peers).refused()).containsExactly("b");
        assertThat(next(guard.keys)).isEqualTo(guard.keyByNode.get("b")).isNotEqualTo("guard-b");
    }

    @Test
    void aNewHostInheritsNeitherTheKeyNorTheIncarnationOfTheOldOne() throws Exception {
        beginAndHear("b", new Incarnation(1000, 1));

        peers.take(SETTINGS.withKey("b", "new-host-b"));

        assertThat(next(guard.keys)).isNotEqualTo("guard-b");
        hear("b", new Incarnation(2, 1), "new-guard-b");
    }

    @Test
    void theHostThatReplacesARevokedOneGetsPromises() throws Exception {
        revoked.add("host-b");
        peers.begin(false);
        assertThat(next(guard.peers).refused()).containsExactly("b");

        peers.take(SETTINGS.withKey("b", "new-host-b"));

        assertThat(next(guard.peers).refused()).isEmpty();
    }

    @Test
    void theKeyOfARemovedNodeDoesNotReturnWithItsName() throws Exception {
        beginAndHear("d", FIRST);

        peers.take(SETTINGS.next(List.of(), "test", "remove d"));
        peers.take(SETTINGS);

        assertThat(next(guard.keys)).isNotEqualTo("guard-d");
    }

    private void beginAndHear(String node, Incarnation incarnation) throws InterruptedException {
        peers.begin(false);
        hear(node, incarnation, "guard-" + node);
    }

    /** Returns when the guard has that key. */
    private void hear(String node, Incarnation incarnation, String key) throws InterruptedException {
        peers.heard(TestNode.heartbeat(node, incarnation, key));
        String told = next(guard.keys);
        while (!told.equals(key)) {
            told = next(guard.keys);
        }
    }

    private static byte[] secretWith(String key) throws GeneralSecurityException {
        X509EncodedKeySpec encoded = new X509EncodedKeySpec(Base64.getDecoder().decode(key));
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(KeyPairGenerator.getInstance("X25519").generateKeyPair().getPrivate());
        agreement.doPhase(KeyFactory.getInstance("X25519").generatePublic(encoded), true);
        return agreement.generateSecret();
    }

    private static <T> T next(BlockingQueue<T> told) throws InterruptedException {
        return Objects.requireNonNull(told.poll(10, TimeUnit.SECONDS), "the guard was told nothing");
    }
}
