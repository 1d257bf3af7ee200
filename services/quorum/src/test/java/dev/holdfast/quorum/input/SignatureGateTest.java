package dev.holdfast.quorum.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.NodeEvent.ImpersonationRejected;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Impersonation;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.input.KeptHeaders;
import dev.holdfast.encoding.input.Reading;
import dev.holdfast.encoding.input.SignatureGate;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** What is not signed by the node in whose name it speaks changes nothing but that it is known. */
class SignatureGateTest {

    private static final String CLUSTER = "cluster-1";

    private final Codecs codecs = Codecs.derivingIds();
    private final SignatureGate gate = new SignatureGate(codecs);
    private final InputReader reader = new InputReader(codecs);
    private final Map<String, KeyPair> keys = Map.of("a", pair(), "b", pair(), "c", pair());
    private final ClusterSettings signed = settings(publicKeys());

    @Test
    void whatANodeSignsIsItsOwn() {
        assertThat(read(signed, beat("a", "a")).input().body()).isInstanceOf(Heartbeat.class);
        assertThat(read(signed, stopped("b", "b")).input().body()).isInstanceOf(GuestReport.class);
    }

    @Test
    void whatAnotherSignsOrNobodyIsAnImpersonationAndIsPutAside() {
        Reading foreign = read(signed, beat("a", "b"));
        assertThat(foreign.input().body()).isEqualTo(new Impersonation("a", "its signature is not by this node's key"));
        assertThat(foreign.refused().orElseThrow().sentence())
                .isEqualTo("signature: the record is not of a: its signature is not by this node's key");
        assertThat(read(signed, beat("a", null)).input().body()).isEqualTo(new Impersonation("a", "it is not signed"));
        assertThat(read(signed, beat("x", "a")).input().body())
                .isEqualTo(new Impersonation("x", "the settings name no key of this node"));
        assertThat(read(signed, stopped("b", "a")).input().body()).isInstanceOf(Impersonation.class);
    }

    @Test
    void aSignatureHoldsForOneClusterTopicKeyAndValue() {
        Consumed beat = beat("a", "a");
        byte[] value = beat("a", "a", 1).value();
        assertThat(read(signed, new Consumed(beat.at(), beat.recordedAt(), beat.key(), value, beat.headers())).input().body())
                .isInstanceOf(Impersonation.class);
        assertThat(read(signed, new Consumed(beat.at(), beat.recordedAt(), new byte[] {'b'}, beat.value(), beat.headers()))
                        .input().body())
                .isInstanceOf(Impersonation.class);
        ClusterSettings other = new ClusterSettings(
                1, "cluster-2", "log-1", signed.voters(), List.of(), Timing.FAST, Duration.ZERO, 3, publicKeys(), "", "");
        assertThat(read(other, beat).input().body()).isInstanceOf(Impersonation.class);
    }

    @Test
    void aReplayTakesTheVerdictFromTheJournalAndCannotBeGivenOne() {
        Consumed journalled = gate.pass(beat("a", "b"), signed);
        // Without keys: as whoever replays reads it.
        assertThat(reader.read(journalled).input().body()).isInstanceOf(Impersonation.class);
        assertThat(journalled.headers()).containsOnlyKeys(SignedRecord.HEADER, "signature-refused");
        assertThat(KeptHeaders.include(TopicCatalogue.NODE_HEARTBEATS.name(), "signature-refused")).isFalse();
    }

    @Test
    void withoutKeysNothingIsVerifiedAndNoSignatureIsKept() {
        Consumed passed = gate.pass(beat("a", "b"), settings(Map.of()));
        assertThat(passed.headers()).isEmpty();
        assertThat(reader.read(passed).input().body()).isInstanceOf(Heartbeat.class);
        assertThat(gate.pass(beat("a", "b"), null).headers()).isEmpty();
    }

    @Test
    void aSignatureOfAnotherLengthIsNotJournalled() {
        Consumed beat = beat("a", null);
        Consumed odd = new Consumed(
                beat.at(), beat.recordedAt(), beat.key(), beat.value(), Map.of(SignedRecord.HEADER, new byte[10_000]));
        assertThat(gate.pass(odd, signed).headers()).containsOnlyKeys("signature-refused");
        assertThat(read(signed, odd).input().body()).isEqualTo(new Impersonation("a", "it is not signed"));
    }

    @Test
    void anImpersonationIsAnEventAndChangesNothingElse() {
        ClusterState state = DecisionMaker.decide(ClusterState.EMPTY, new Input(
                        new Position(TopicCatalogue.CLUSTER_SETTINGS.name(), 0), false, "cluster", signed))
                .state();
        state = DecisionMaker.decide(state, read(signed, beat("a", "a")).input()).state();
        Consumed forged = beat("a", "b", 1);
        DecisionMaker.Outcome outcome = DecisionMaker.decide(state, read(signed, forged).input());

        assertThat(outcome.decisions()).singleElement().satisfies(decision -> assertThat(decision.event())
                .isEqualTo(new ImpersonationRejected(
                        "a", "node.heartbeats", 1, "its signature is not by this node's key")));
        assertThat(outcome.state().node("a")).isEqualTo(state.node("a"));
    }

    private Reading read(ClusterSettings settings, Consumed record) {
        return reader.read(gate.pass(record, settings));
    }

    private Consumed beat(String node, String signer) {
        return beat(node, signer, 0);
    }

    private Consumed beat(String node, String signer, long offset) {
        Heartbeat beat = new Heartbeat(
                node, "log-1", new Incarnation(1, 1), "boot", 1, Map.of(), 0, -1, Duration.ofSeconds(1 + offset),
                Timing.FAST.lease(), Timing.FAST.wd(), "process", 1, Map.of(), null);
        return consumed(TopicCatalogue.NODE_HEARTBEATS, node, beat, signer, offset);
    }

    private Consumed stopped(String node, String signer) {
        GuestReport.GuestStopped report = new GuestReport.GuestStopped(
                "db", 1, node, new Incarnation(1, 1), Duration.ofSeconds(1), true, "");
        return consumed(TopicCatalogue.GUEST_REPORTS, "db", report, signer, 0);
    }

    /** @param signer null if nobody signs */
    private Consumed consumed(Topic topic, String key, Record body, String signer, long offset) {
        RecordEncoder encoder = new RecordEncoder(
                codecs, new Source("test", "a", "test"), InstantSource.fixed(Instant.EPOCH),
                Optional.ofNullable(signer).map(name -> new RecordSigner(CLUSTER, keys.get(name).getPrivate())));
        ProducerRecord<byte[], byte[]> record = encoder.record(topic, key, body);
        Map<String, byte[]> headers = new HashMap<>();
        record.headers().forEach(header -> headers.put(header.key(), header.value()));
        headers.keySet().removeIf(name -> !KeptHeaders.include(topic.name(), name) || name.startsWith("ce_"));
        return new Consumed(new Position(topic.name(), offset), Instant.EPOCH, record.key(), record.value(), headers);
    }

    private Map<String, String> publicKeys() {
        Map<String, String> encoded = new HashMap<>();
        keys.forEach((node, pair) ->
                encoded.put(node, Base64.getEncoder().encodeToString(pair.getPublic().getEncoded())));
        return encoded;
    }

    private static ClusterSettings settings(Map<String, String> keys) {
        return new ClusterSettings(
                1, CLUSTER, "log-1", List.of("a", "b", "c"), List.of(), Timing.FAST, Duration.ZERO, 3, keys, "jo", "");
    }

    private static KeyPair pair() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (java.security.NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
