package dev.holdfast.encoding.input;

import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a record about guests, alerts, claims, backups, power fencing, the watchdog or the gap of the log that a foreign client wrote
 * before its schema was in force. What follows from it could not be written, and the decision maker would stop. The refusal becomes part of
 * the journal's line.
 */
public final class SchemaGate {

    private final Map<String, ValueCodec> guarded;

    public SchemaGate(Codecs codecs) {
        this.guarded = Stream.of(
                        TopicCatalogue.OPERATOR_COMMANDS,
                        TopicCatalogue.GUEST_SPECS,
                        TopicCatalogue.GUEST_REPORTS,
                        TopicCatalogue.REPLICA_REPORTS,
                        TopicCatalogue.CLUSTER_SETTINGS,
                        TopicCatalogue.FENCE_REPORTS)
                .collect(Collectors.toMap(Topic::name, codecs::of));
    }

    /** The record as it is to be read and journalled. */
    public Consumed pass(Consumed record) {
        ValueCodec codec = guarded.get(record.at().topic());
        boolean isEarly = codec != null
                && record.value() != null
                && codec.decode(record.value()) instanceof Decoded.Value value
                && needsItsSchema(value.body())
                && !codec.carriesAllOf(value.body());
        if (!isEarly) {
            return record;
        }
        String refusal =
                ByteBuffer.wrap(record.value()).getInt(1) + ": not in force yet; run 'holdfast schemas register'";
        return record.with(KeptHeaders.REFUSED_SCHEMA, refusal);
    }

    private static boolean needsItsSchema(Record body) {
        return switch (body) {
            case OperatorCommand command ->
                command.request() instanceof OperatorCommand.AttentionRequest
                        || command.request() instanceof OperatorCommand.BackupCommand
                        || command.request() instanceof OperatorCommand.StorageRequest
                        || command.request() instanceof OperatorCommand.FenceRequest
                        || command.request() instanceof OperatorCommand.RequestAction
                        || command.request() instanceof OperatorCommand.RequestIso
                        || command.request() instanceof OperatorCommand.Switchover move
                                && (move.cold() || move.live() || move.bytesPerSecond() != 0)
                        || command.request() instanceof OperatorCommand.PlanRequest
                        || command.request() instanceof OperatorCommand.TestWatchdog
                        || command.request() instanceof OperatorCommand.EndPromises
                        || command.request() instanceof OperatorCommand.GuestMaintenanceRequest;
            case ClusterSettings settings ->
                settings.fencing() != null
                        || settings.gap() != null
                        || !settings.guestless().isEmpty();
            case FenceReport report -> report.order() != 0;
            case FenceCheck _, HostReport _, IsoReport _, RaiseRules _ -> true;
            case ReplicaReport.DeletionReport _,
                    ReplicaReport.DiskSizes _,
                    ReplicaReport.MirrorReport _,
                    ReplicaReport.MigrationReport _,
                    ReplicaReport.Scrubbed _ -> true;
            case PowerOnReport _, ReadinessReport _, GuestReport.GuestAlive _, GuestReport.ActionPerformed _ -> true;
            case GuestSpecChange _, GuestReport.VolumeChecked _, GuestReport.CardsChecked _ -> true;
            default -> body instanceof BackupReport;
        };
    }
}
