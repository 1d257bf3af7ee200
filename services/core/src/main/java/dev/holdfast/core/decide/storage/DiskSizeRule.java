package dev.holdfast.core.decide.storage;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestState;
import java.util.Objects;

/** A disk never gets smaller. A size that stays as it was is not judged, so that it blocks no other change. */
public final class DiskSizeRule {

    private DiskSizeRule() {}

    /** Why the guest, null if it is new, cannot be changed so; null if it can. */
    public static Reason refusalOf(GuestState known, GuestSpec next) {
        if (known == null || known.spec().machine() == null || next.machine() == null) {
            return null;
        }
        for (MachineDisk disk : next.machine().disks()) {
            Long has = known.disks().get(disk.file());
            boolean stays = known.spec().machine().disks().stream()
                    .anyMatch(
                            old -> old.file().equals(disk.file()) && Objects.equals(old.sizeBytes(), disk.sizeBytes()));
            if (has != null && disk.sizeBytes() != null && disk.sizeBytes() < has && !stays) {
                return Reason.of(
                        "disk-shrinks",
                        "size %s is less than the %s that disk %s has; a disk can only grow",
                        ByteSizeText.of(disk.sizeBytes()),
                        ByteSizeText.of(has),
                        disk.file());
            }
        }
        return null;
    }
}
