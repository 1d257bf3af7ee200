package dev.holdfast.guard.promise;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A forged promise would run a guest twice. */
class PeerKeysTest {
    private static final Datagram YES = datagram(Datagram.Kind.YES, 0, 5);

    private PeerKeys a;
    private PeerKeys b;

    private static Datagram datagram(Datagram.Kind kind, int path, int sentAt) {
        Ask ask = new Ask(
                new Incarnation(3, 7),
                ofSeconds(sentAt),
                ofSeconds(9),
                ofSeconds(11),
                ofSeconds(99),
                ServicesState.RESTARTING,
                true);
        return new Datagram(kind, path, ask);
    }

    @BeforeEach
    void exchangeKeys() throws GeneralSecurityException {
        a = new PeerKeys("cluster", "a");
        b = new PeerKeys("cluster", "b");
        a.know("b", b.publicKey());
        b.know("a", a.publicKey());
    }

    private ByteBuffer fromB(Datagram datagram) {
        return b.sign("a", datagram).orElseThrow();
    }

    @Test
    void aDatagramArrivesAsItWasSent() {
        assertThat(a.verify(fromB(YES))).contains(new PeerKeys.Verified("b", YES));
    }

    @Test
    void theRunsThatServeArriveBesideTheAskWithTheSameTime() {
        Datagram ask = datagram(Datagram.Kind.ASK, 0, 5);
        List<Long> most = LongStream.rangeClosed(1, GuestLimit.MOST).boxed().toList();
        Datagram serving = new Datagram(Datagram.Kind.SERVING, 0, ask.ask(), new ServingRuns(most, ofSeconds(3)));
        Datagram none = new Datagram(Datagram.Kind.SERVING, 1, ask.ask(), ServingRuns.NONE);

        assertThat(a.verify(fromB(serving))).contains(new PeerKeys.Verified("b", serving));
        assertThat(a.verify(fromB(none))).contains(new PeerKeys.Verified("b", none));
        assertThat(a.verify(fromB(ask))).contains(new PeerKeys.Verified("b", ask));
        assertThat(a.verify(fromB(serving))).as("sent again").isEmpty();
    }

    @Test
    void aNodeThatAnnouncesAnothersKeyDoesNotMuteThatGuard() throws GeneralSecurityException {
        a.know("aa", b.publicKey());
        a.know("c", b.publicKey());

        assertThat(a.verify(fromB(YES))).contains(new PeerKeys.Verified("b", YES));
    }

    @Test
    void noBitCanBeChangedAndNoByteAddedOrTaken() {
        for (int bit = 0; bit < Datagram.BYTES * Byte.SIZE; bit++) {
            ByteBuffer bytes = fromB(YES);
            bytes.array()[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThat(a.verify(bytes)).as("bit %d", bit).isEmpty();
        }
        for (int length : new int[] {0, Datagram.BYTES - 1, Datagram.BYTES + 1}) {
            assertThat(a.verify(ByteBuffer.wrap(Arrays.copyOf(fromB(YES).array(), length))))
                    .isEmpty();
        }
    }

    @Test
    void eachAskCountsOnceOnEachPath() {
        assertThat(a.verify(fromB(datagram(Datagram.Kind.ASK, 0, 5)))).isPresent();
        assertThat(a.verify(fromB(datagram(Datagram.Kind.ASK, 1, 5)))).isPresent();

        assertThat(a.verify(fromB(datagram(Datagram.Kind.ASK, 0, 5)))).isEmpty();
        assertThat(a.verify(fromB(datagram(Datagram.Kind.ASK, 0, 4)))).isEmpty();
    }

    @Test
    void aGuardsOwnDatagramDoesNotPassForItsPeers() {
        ByteBuffer own = a.sign("b", YES).orElseThrow();

        assertThat(a.verify(own.putLong(0, Datagram.senderOf(fromB(YES))))).isEmpty();
    }

    @Test
    void whatAnEarlierGuardWroteIsRefusedOnceTheNewKeyIsKnown() throws GeneralSecurityException {
        a.know("b", new PeerKeys("cluster", "b").publicKey());

        assertThat(a.verify(fromB(YES))).isEmpty();
    }

    @Test
    void aGuardOfAnotherClusterIsRefusedEvenIfItsKeyIsKnown() throws GeneralSecurityException {
        PeerKeys stranger = new PeerKeys("other", "b");
        stranger.know("a", a.publicKey());
        a.know("b", stranger.publicKey());

        assertThat(a.verify(stranger.sign("a", YES).orElseThrow())).isEmpty();
    }
}
