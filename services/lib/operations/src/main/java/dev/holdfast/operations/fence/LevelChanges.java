package dev.holdfast.operations.fence;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import java.util.ArrayList;
import java.util.List;

/** How new settings of power fencing differ from those in force. */
public final class LevelChanges {

    private LevelChanges() {}

    /**
     * One line for each level that is new, changed or gone.
     *
     * @param present null if power fencing is off
     */
    public static List<String> between(FencingSettings present, FencingSettings next) {
        List<String> lines = new ArrayList<>();
        next.nodes()
                .forEach((node, levels) -> levels.forEach(level -> {
                    FenceLevel old = present == null
                            ? null
                            : present.level(node, level.name()).orElse(null);
                    String subject = level.name() + " of " + node;
                    if (old == null) {
                        lines.add(subject + " is new, and is not used until it is tested");
                    } else if (!old.digest().equals(level.digest())) {
                        lines.add(subject + " is changed, and is not used until it is tested again");
                    } else if (!old.equals(level)) {
                        lines.add(subject + " has another timeout or secret, and needs no new test");
                    }
                }));
        if (present != null) {
            present.nodes()
                    .forEach((node, levels) -> levels.stream()
                            .filter(level -> next.level(node, level.name()).isEmpty())
                            .forEach(level -> lines.add(level.name() + " of " + node + " is removed")));
        }
        return lines;
    }
}
