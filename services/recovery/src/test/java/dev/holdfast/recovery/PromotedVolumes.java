package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.core.volume.VolumeRule;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A node whose volumes were made from snapshot s1 by the promotion under that epoch.
 *
 * @param newest the newest snapshot that they hold; null for one that is as new as any copy
 */
record PromotedVolumes(long epoch, Snapshot newest) implements GuestVolumes {

    @Override
    public Optional<String> promoted(String guest, long asked) {
        return asked == epoch ? Optional.of("s1") : Optional.empty();
    }

    @Override
    public boolean wentBack(String guest, Snapshot copy) {
        return newest != null && VolumeRule.wentBack(newest, 0, copy);
    }

    @Override
    public VolumeKind kept() {
        return VolumeKind.DIRECTORY;
    }

    @Override
    public Path live(String guest) {
        return Path.of("/");
    }

    @Override
    public void replace(String guest, VolumeReplacement order) {}

    @Override
    public Optional<Problem> missing(String guest) {
        return Optional.empty();
    }

    @Override
    public Optional<Problem> create(String guest) {
        return Optional.empty();
    }

    @Override
    public void started(String guest) {
        // It has run before.
    }

    @Override
    public void rollBack(GuestEvent.StartGuest start) {
        throw new UnsupportedOperationException();
    }
}
