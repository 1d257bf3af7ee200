package dev.holdfast.operations.apply;

import dev.holdfast.operations.guest.WantedGuest;
import dev.holdfast.operations.imports.CloudImageSource;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One file of the folder.
 *
 * @param image null if it names no cloud image
 */
public record GuestFile(
        Path path, WantedGuest wanted, @Nullable CloudImageSource image) {
    public String guest() {
        return wanted.spec().name();
    }
}
