package dev.holdfast.console.page;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.health.Finding;
import dev.holdfast.view.backup.GuestBackups;

/**
 * The age and the proof of a guest's newest backup, in one line.
 *
 * @param tone of its icon: ok only with a proof that passed
 * @param newest id of the newest backup, so that a new one is news to a stream; empty for none
 */
public record BackupLine(String tone, String summary, String newest) {

    static BackupLine of(GuestBackups backups, Situation situation) {
        boolean needsYou =
                situation.findings(backups.guest()).stream().anyMatch(found -> found.area() == Finding.Area.BACKUP);
        String sound = situation.isOld() ? "old" : "ok";
        return new BackupLine(
                needsYou ? "warn" : backups.isSound() ? sound : "off",
                backups.summary(),
                backups.backups().newest().map(Backup::id).map(Backup::shortId).orElse(""));
    }
}
