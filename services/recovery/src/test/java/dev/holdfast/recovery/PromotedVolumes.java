package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.recovery.facts.GuestVolumes;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A node whose volumes were made from snapshot s1 by the promotion under that epoch.
 *
 * @param newest the newest snapshot that they hold; null for one that is as new as any copy
 */
record PromotedVolumes(long epoch, Snapshot newest, Path folder) implements GuestVolumes {

    PromotedVolumes(long epoch, Snapshot newest) {
        this(epoch, newest, Path.of(System.getProperty("java.io.tmpdir")));
    }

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
        return folder;
    }

    @Override
    public void replace(GuestSpec guest, VolumeReplacement order) {}

    @Override
    public Optional<Problem> check(GuestSpec guest, boolean isCopied) {
        return Optional.empty();
    }

    @Override
    public boolean holdsData(String guest) {
        return true;
    }

    @Override
    public void acceptIfEmpty(String guest, long epoch) {}

    @Override
    public Optional<Problem> create(String guest) {
        return Optional.empty();
    }

    @Override
    public void started(String guest) {
        // It has run before.
    }

    @Override
    public String checkRollback(GuestSpec guest, String snapshot) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void rollBack(GuestEvent.StartGuest start) {
        throw new UnsupportedOperationException();
    }
}
