package dev.holdfast.core.plan;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.text.StoredText;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An ISO image that a node keeps for the drives of machines.
 *
 * @param path absolute, as a guest's file names it
 */
public record IsoImage(String path, long bytes) {

    /** Beside the node's own folder, so that its path is the same on all nodes. No node can have that name. */
    public static final String FOLDER = "iso.images";

    /** On one node. */
    public static final int MOST = 32;

    public static final long MOST_BYTES = 32L << 30;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,95}\\.(?i:iso)");
    private static final Pattern PATH = Pattern.compile("(?=.{1,255}$)/\\P{Cntrl}*/" + NAME);

    /** Why no node takes an image of that name and size. */
    public static Optional<Reason> mistake(String name, long bytes) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of(Reason.of(
                    "iso-name",
                    "the name '%s' must end with .iso, and have at most 100 letters, digits and . _ + -; rename the file",
                    StoredText.of(name)));
        }
        return bytes > 0 && bytes <= MOST_BYTES
                ? Optional.empty()
                : Optional.of(Reason.of(
                        "iso-size",
                        "%s has %s bytes; an image must not be empty or larger than %s",
                        name,
                        bytes,
                        ByteSizeText.of(MOST_BYTES)));
    }

    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether the log keeps it. */
    public boolean isWellFormed() {
        return PATH.matcher(path).matches() && mistake(name(), bytes).isEmpty();
    }
}
