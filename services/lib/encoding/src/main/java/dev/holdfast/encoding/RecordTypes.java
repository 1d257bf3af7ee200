package dev.holdfast.encoding;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.encoding.binding.Binding;
import dev.holdfast.encoding.journal.JournalHead;
import java.util.List;
import java.util.stream.Stream;

/** The Java records that can stand in the body of a value; a schema finds its own by name. */
final class RecordTypes {

    static final List<Class<?>> ALL = Stream.of(
                    NodeMessage.class, ClusterSettings.class, RegisteredSchemas.class, RaiseRules.class, GuestSpecChange.class,
                    OperatorCommand.class,
                    GuestEvent.GuestCommand.class, GuestReport.class, FenceEvent.PowerOrder.class, FenceReport.class,
                    AlertReport.class, ReadinessReport.class, HostReport.class, FenceCheck.class, PowerOnReport.class, IsoReport.class,
                    GuestEvent.ReplicaCommand.class, ReplicaReport.class, BackupReport.class, Decision.class, ClusterView.class,
                    Progress.class, JournalHead.class, NodeState.class, GuestState.class, JournalEntry.class, DeadLetter.class)
            .flatMap(Binding::recordsOf)
            .toList();

    private RecordTypes() {}
}
