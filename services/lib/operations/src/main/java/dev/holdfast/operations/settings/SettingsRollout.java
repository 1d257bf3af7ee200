package dev.holdfast.operations.settings;

import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.read.SettingsReader;
import java.time.Duration;
import java.util.List;

/** Waits until the nodes run a version of the settings that is in force. */
public final class SettingsRollout {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private SettingsRollout() {}

    /** Returns the live nodes that do not run it when patience is over. */
    public static List<String> await(OperationContext context, long version) {
        SettingsReader reader = new SettingsReader(context.access());
        boolean all = Waiting.until(() -> reader.notYet(version).isEmpty(), context.patience(), BETWEEN_LOOKS);
        return all ? List.of() : reader.notYet(version);
    }
}
