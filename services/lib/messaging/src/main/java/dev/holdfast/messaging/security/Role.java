package dev.holdfast.messaging.security;

import dev.holdfast.core.message.OperatorCommand;
import java.util.Locale;
import java.util.Set;

/** What a person may do. Each role includes those before it. */
public enum Role {
    /** Read everything. */
    LOOK,
    /** Start, stop and move guests. Nothing that loses data or says what runs. */
    OPERATE,
    /** Say what runs and as whom, which is to be root on every node. */
    ADMINISTRATE;

    /** What is not named here takes an administrator, also what later releases add. */
    private static final Set<Class<? extends OperatorCommand.Request>> OPERATING = Set.of(
            OperatorCommand.RequestStart.class, OperatorCommand.RequestStop.class, OperatorCommand.RequestDisable.class,
            OperatorCommand.Switchover.class, OperatorCommand.CancelMove.class,
            OperatorCommand.ClearGuest.class, OperatorCommand.RequestReplication.class,
            OperatorCommand.ResumeReplication.class, OperatorCommand.DrillGuest.class, OperatorCommand.DrainNode.class,
            OperatorCommand.ShutdownNode.class, OperatorCommand.BeginMaintenance.class, OperatorCommand.EndMaintenance.class,
            OperatorCommand.ClaimTrouble.class, OperatorCommand.ReleaseTrouble.class, OperatorCommand.TestAlert.class,
            OperatorCommand.SilenceAlerts.class, OperatorCommand.RequestBackup.class, OperatorCommand.RequestProof.class,
            OperatorCommand.TakeSnapshot.class, OperatorCommand.RequestAction.class, OperatorCommand.Arm.class);

    /** The least role that may ask for this. */
    public static Role neededFor(OperatorCommand.Request request) {
        return OPERATING.contains(request.getClass()) ? OPERATE : ADMINISTRATE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
