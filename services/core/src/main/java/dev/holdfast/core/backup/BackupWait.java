package dev.holdfast.core.backup;

import dev.holdfast.core.node.Runner;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;

/**
 * What a person's request waits for.
 *
 * @param since since when it waits for an order, by the {@code AlertClock}
 * @param asked the run that was told to take a snapshot for it, with epoch 0 for the node of a stopped guest; null if none was
 * @param needs the backup must hold at least this snapshot; null while it is not known, and for a proof
 */
public record BackupWait(Duration since, Runner asked, Snapshot needs) {}
