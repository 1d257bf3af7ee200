package dev.holdfast.encoding.signature;

import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * What is signed, and where the signature stands: by Ed25519 (RFC 8032), in a header of the record. Signed are the
 * cluster, the topic, the key and the value, so that none of them can be another one.
 */
public final class SignedRecord {

    /** Header that holds the signature. */
    public static final String HEADER = "signature";

    /** Length of a signature in bytes. */
    public static final int LENGTH = 64;

    static final String ALGORITHM = "Ed25519";

    private static final String KIND = "holdfast-record-v1";
    private static final Set<String> TOPICS = Set.of(
            TopicCatalogue.NODE_HEARTBEATS.name(), TopicCatalogue.GUEST_REPORTS.name(),
            TopicCatalogue.FENCE_REPORTS.name(), TopicCatalogue.REPLICA_REPORTS.name());

    private SignedRecord() {}

    /** Whether what stands on that topic is signed, in a cluster that has keys. */
    public static boolean isOn(String topic) {
        return TOPICS.contains(topic);
    }

    /** The node in whose name the body speaks; empty if it speaks in no node's. */
    public static Optional<String> writerOf(Record body) {
        return switch (body) {
            case NodeMessage message -> Optional.of(message.node());
            case GuestReport report -> Optional.of(report.node());
            case HostReport report -> Optional.of(report.node());
            case IsoReport report -> Optional.of(report.node());
            case ReadinessReport report -> Optional.of(report.node());
            case ReplicaReport report -> Optional.of(report.node());
            case BackupReport report -> Optional.of(report.node());
            case FenceReport report -> Optional.of(report.by());
            case FenceCheck check -> Optional.of(check.by());
            case PowerOnReport report -> Optional.of(report.by());
            case AlertReport report -> Optional.of(report.node());
            default -> Optional.empty();
        };
    }

    /** @param key null if there is none */
    static byte[] bytes(String clusterId, String topic, byte[] key, byte[] value) {
        byte[] head = (KIND + "\n" + clusterId + "\n" + topic + "\n").getBytes(StandardCharsets.UTF_8);
        int keyLength = key == null ? 0 : key.length;
        ByteBuffer all = ByteBuffer.allocate(head.length + Integer.BYTES + keyLength + value.length);
        all.put(head).putInt(keyLength);
        if (key != null) {
            all.put(key);
        }
        return all.put(value).array();
    }
}
