package dev.holdfast.core.health;

import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.CopyCheck;
import java.util.List;

/** Damage that a scrub could not heal. Alerts store these words, and a replay compares them. */
public final class ScrubFindings {

    private ScrubFindings() {}

    public static List<Finding> of(ClusterState state, GuestState guest) {
        return guest.replication().checks().stream()
                .filter(check -> check.damage() != null && state.hasRules(RulesVersion.V4))
                .filter(check -> !check.live() || guest.hasNewestVolumeOn(check.node()))
                .map(check -> of(guest.name(), check))
                .toList();
    }

    private static Finding of(String guest, CopyCheck check) {
        String says = "Guest " + guest + " on node " + check.node() + ": " + check.damage();
        String disks = ", and check the disks of " + check.node();
        if (!check.live()) {
            return Finding.warning(Finding.Area.COPIES, guest, says, "run 'replicate now " + guest + "'" + disks);
        }
        String remedy = check.hasSpread()
                ? "check its data or restore a backup"
                : "run 'guest switchover " + guest + "' to go on with a sound copy";
        return Finding.failure(Finding.Area.COPIES, guest, says, remedy + disks);
    }
}
