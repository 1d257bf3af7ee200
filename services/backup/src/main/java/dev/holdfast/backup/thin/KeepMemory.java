package dev.holdfast.backup.thin;

import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * The {@code keep} with which one repository was last thinned. Whoever controls the cluster could shorten it, and so have the target
 * delete what no node may delete.
 *
 * @param file outside the served folder; three lines with ISO durations: daily, weekly, monthly
 */
record KeepMemory(Path file) {

    /** The last one, if this one is shorter in any part. */
    Optional<BackupKeep> longerThan(BackupKeep keep) throws IOException {
        return read().filter(last -> keep.daily().compareTo(last.daily()) < 0
                || keep.weekly().compareTo(last.weekly()) < 0
                || keep.monthly().compareTo(last.monthly()) < 0);
    }

    void remember(BackupKeep keep) throws IOException {
        String text = keep.daily() + "\n" + keep.weekly() + "\n" + keep.monthly() + "\n";
        if (Files.exists(file) && Files.readString(file).equals(text)) {
            return;
        }
        AtomicFile.replace(file, text);
    }

    /** As in a guest's file. */
    static String text(BackupKeep keep) {
        return "{daily: " + text(keep.daily()) + ", weekly: " + text(keep.weekly()) + ", monthly: "
                + text(keep.monthly()) + "}";
    }

    private static String text(Duration duration) {
        return DurationText.of(duration).replace(" ", "");
    }

    private Optional<BackupKeep> read() throws IOException {
        try {
            List<Duration> parts =
                    Files.readAllLines(file).stream().map(Duration::parse).toList();
            return Optional.of(BackupKeep.builder()
                    .set(BackupKeep::daily, parts.get(0))
                    .set(BackupKeep::weekly, parts.get(1))
                    .set(BackupKeep::monthly, parts.get(2))
                    .build());
        } catch (NoSuchFileException first) {
            return Optional.empty();
        } catch (DateTimeParseException | IndexOutOfBoundsException | IllegalArgumentException damaged) {
            throw new IOException(file + " is damaged. Check the guest's keep, then delete this file", damaged);
        }
    }
}
