package dev.holdfast.audit.check;

import dev.holdfast.audit.Recorded;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.simulator.journal.SimulatedJournal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The journal of a cluster with access control, whose nodes do nothing but beat. */
final class SignedJournal {

    static final List<String> NODES = List.of("a", "b", "c");

    private final List<byte[]> values = new ArrayList<>();
    private final SimulatedJournal journal;
    private final Map<String, KeyPair> keys = new HashMap<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private ClusterSettings settings;
    private long beats;

    /** With settings that name a key of each node. */
    SignedJournal(CheckpointPlan checkpoints) {
        journal = new SimulatedJournal(Recorded.CODECS, checkpoints, values::add);
        NODES.forEach(node -> keys.put(node, pair()));
        Map<String, String> named = new HashMap<>();
        NODES.forEach(node -> named.put(node, publicKey(node)));
        settings = new ClusterSettings(
                1, "cluster-1", "log-1", NODES, List.of(), Timing.DEFAULT, Duration.ZERO, 3, named, "jo", "");
        write(TopicCatalogue.CLUSTER_SETTINGS, 0, "cluster", settings, null);
    }

    /** Its values so far. */
    List<byte[]> values() {
        return List.copyOf(values);
    }

    /** A node gets another key, with the next version of the settings. */
    void renewKey(String node) {
        keys.put(node, pair());
        settings = settings.next(settings.version(), settings.timing(), "jo", "").withKey(node, publicKey(node));
        write(TopicCatalogue.CLUSTER_SETTINGS, settings.version() - 1, "cluster", settings, null);
    }

    private String publicKey(String node) {
        return Base64.getEncoder().encodeToString(keys.get(node).getPublic().getEncoded());
    }

    /** Each node beats so often, in turn. */
    void beat(int rounds) {
        for (int round = 0; round < rounds; round++) {
            NODES.forEach(node -> beat(node, node));
        }
    }

    /** @param signer null if nobody signs */
    void beat(String node, String signer) {
        long sequence = node.equals(signer) ? sequences.merge(node, 1L, Long::sum) : sequences.get(node) + 1;
        Heartbeat beat = new Heartbeat(
                node, "log-1", new Incarnation(1, 1), "boot", sequence, Map.of(), 0, -1, Duration.ofMillis(500 * sequence),
                Timing.DEFAULT.lease(), Timing.DEFAULT.wd(), "process", settings.version(), Map.of(), null);
        write(TopicCatalogue.NODE_HEARTBEATS, beats++, node, beat, signer);
    }

    private void write(Topic topic, long offset, String key, Record body, String signer) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        byte[] value = Recorded.CODECS.of(topic).encode(body);
        Map<String, byte[]> headers = signer == null
                ? Map.of()
                : Map.of(SignedRecord.HEADER, new RecordSigner(settings.clusterId(), keys.get(signer).getPrivate())
                        .sign(topic.name(), bytes, value));
        journal.consume(new Consumed(
                new Position(topic.name(), offset), SimulatedJournal.BEGINNING.plusMillis(170 * beats), bytes, value, headers));
    }

    private static KeyPair pair() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
